### Back-office page for an event's doors and scanners.

title = Doors and scanners
# Variables: $arrived, $expected
came = { $arrived } checked in, { $expected } still expected
set-up = Set up a phone as a scanner
door = Door name
first-door = Main door
no-door = Enter a short name, such as Main door.
make = Show setup code
code = Scanner setup code
scan = Scan this with the camera of the phone used at the door. It works for one phone, until the event is over.
this-phone = Scan tickets with this device
scanners = Scanners
no-scanners = No scanner is set up for this event.
set-up-at = Set up on { $time }
revoke = Revoke
revoked = Revoked
was-revoked = The scanner is revoked.
old-codes = Old typed ticket codes
old-codes-more = The 16-character codes on tickets issued before the security update can be forged, and are still accepted. If you turn them off, QR codes on printed tickets keep working, and holders find a new typed code on their ticket page. This applies to all your events and cannot be undone.
turn-off = Turn old typed codes off
turned-off = Old typed codes are no longer accepted.
