//! The web service through which Apple Wallet updates passes.

rows! { apple_wallet_rows:
    /// The latest version of a pass. If the ticket has got a new code since the pass was added, the pass is void, and
    /// the new one is on the order's page.
    wallet_pass_show(pass_type, id): GET "/api/apple-wallet/v1/passes/{pass_type}/{id}" -> 200 Bytes {
        access: PassToken, load: Poll, scope: Ticket, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::wallet::updates::wallet_pass_show(pass_type, id, headers),
        openapi: [file("application/vnd.apple.pkpass").also_empty(304, "The pass is unchanged since `If-Modified-Since`")],
    }
    /// The passes on a device, if one of them has changed. Apple Wallet sends no token here: the device's id is the
    /// secret.
    wallet_passes_updated(device, pass_type): GET "/api/apple-wallet/v1/devices/{device}/registrations/{pass_type}" query wallet::UpdatedSince -> 200 wallet::UpdatedPasses {
        access: Public, load: Poll, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::wallet::updates::wallet_passes_updated(device, pass_type, query),
        openapi: [also_empty(204, "No pass has changed")],
    }
    /// Registers a device for updates of a pass.
    wallet_device_add(device, pass_type, id): POST "/api/apple-wallet/v1/devices/{device}/registrations/{pass_type}/{id}", json wallet::DevicePushToken -> 201 () {
        access: PassToken, load: Poll, scope: Ticket, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::wallet::updates::wallet_device_add(device, pass_type, id, headers, json),
        openapi: [also_empty(200, "The device was registered before")],
    }
    /// Unregisters a device from updates of a pass.
    wallet_device_remove(device, pass_type, id): DELETE "/api/apple-wallet/v1/devices/{device}/registrations/{pass_type}/{id}" -> 200 () {
        access: PassToken, load: Poll, scope: Ticket, domain: Absent, key: Unbound, body: SMALL,
        answer: handlers::wallet::updates::wallet_device_remove(device, pass_type, id, headers),
    }
    /// Accepts a device's error messages, which the node logs at the level `debug`.
    wallet_device_log(): POST "/api/apple-wallet/v1/log", json wallet::DeviceLog -> 200 () {
        access: Public, load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: handlers::wallet::updates::wallet_device_log(json),
    }
}
