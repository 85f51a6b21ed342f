### Notes about rotating ticket codes on the ticket page.

printed = This ticket was printed at the box office. Only the printed ticket is valid for entry.
changes = The ticket code refreshes every 30 seconds, so screenshots will not work. If you have no phone, the box office can print your ticket. Apple Wallet does not support these codes.
