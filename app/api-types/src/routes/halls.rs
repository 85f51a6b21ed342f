//! Routes of hall plans and pictures.

rows! { halls_rows:
    /// Stores a hall plan. The body is in Usher's own format, a seating plan of pretix, a table (CSV or a workbook) or
    /// a drawing (SVG). The refusal of an invalid plan lists the errors in `faults`, and with `plan=true` has the
    /// parsed plan in `plan`.
    ///
    /// An operator uploads for a house with the header `Usher-House`.
    chart_create(): POST "/api/v1/charts" query halls::UploadQuery, file content -> 201 halls::ChartAnswer {
        access: ORGANIZERS "`sale`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound, body: HALL_PLAN,
        response: handlers::halls::chart_create(caller, house, client, audit, query, file),
        openapi: [upload("application/json").also(200, "The plan is valid")],
    }
    /// The hall plans of the caller's houses, and those of events that the shop lists. Operators see all.
    charts_list(): GET "/api/v1/charts" query halls::ListQuery -> 200 halls::ChartList {
        access: EVENT_READERS "`figures`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::halls::charts::list(caller, client, query),
    }
    /// A hall plan. `Usher-Lost` lists what the format cannot express.
    chart_show(id): GET "/api/v1/charts/{id}" query halls::PlanQuery -> 200 Bytes {
        access: Public, load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::halls::chart_show(client, id, query),
        openapi: [text("application/json")],
    }
    /// The hall plan in the format of the shop's seat map, compressed with gzip unless `Accept-Encoding` excludes that.
    chart_map(id): GET "/api/v1/charts/{id}/map" -> 200 Bytes {
        access: Public, load: Browse, scope: NoEvent, domain: Shared, key: Unbound, body: SMALL,
        response: handlers::halls::chart_map(client, id, headers),
        cached: true,
        openapi: [json(json!({}))],
    }
    /// The path from the door to a seat, as points in centimetres. Empty if the hall has no doors.
    chart_way(id): GET "/api/v1/charts/{id}/way" query halls::WayQuery -> 200 Bytes {
        access: Public, load: Browse, scope: NoEvent, domain: Shared, key: Unbound, body: SMALL,
        response: handlers::halls::chart_way(client, id, query),
        openapi: [json(json!({"type": "array", "items": {"type": "array", "items": {"type": "integer", "format": "int32"}}}))],
    }
    /// Deletes a hall plan or a picture. Organizers can delete their own if their house does not use it; other houses
    /// that have uploaded or used the same document keep it. Operators can delete any that no event uses.
    chart_delete(id): DELETE "/api/v1/charts/{id}" -> 204 () {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::halls::charts::delete(caller, audit, id),
    }
    /// Stores a picture for an event: JPEG, PNG or WebP, at most 16 MiB. Pictures with Exif data, above 1 MiB or above
    /// 4000 pixels on a side are scaled down. No picture keeps metadata such as its location.
    picture_create(): POST "/api/v1/pictures", file content -> 201 halls::PictureAnswer {
        access: ORGANIZERS "`sale`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound, body: PICTURE,
        answer: handlers::halls::picture_create(caller, house, client, audit, file),
        openapi: [upload("image/jpeg")],
    }
    /// A picture.
    picture_show(id): GET "/api/v1/pictures/{id}" -> 200 Bytes {
        access: Public, load: Browse, scope: NoEvent, domain: Shared, key: Unbound, body: SMALL,
        response: handlers::halls::picture_show(id),
        cached: true,
        openapi: [file("image/jpeg").file("image/png").file("image/webp")],
    }
    /// A reduced copy of a picture, in sRGB. `size` is `small` (at most 320 pixels wide and 16 kB), `medium` (640
    /// pixels, 45 kB), `large` (1080 pixels, 80 kB) or `logo` (640 x 160 pixels, 16 kB). Only `logo` is cropped: it has
    /// no transparent or white margins.
    picture_copy(id, size): GET "/api/v1/pictures/{id}/{size}" -> 200 Bytes {
        access: Public, load: Browse, scope: NoEvent, domain: Shared, key: Unbound, body: SMALL,
        response: handlers::halls::picture_copy(id, size),
        cached: true,
        openapi: [file("image/jpeg").file("image/png").file("image/webp")],
    }
}
