namespace Actors.Platform.Tests;

internal sealed class TallyingFacts : ModuleFacts
{
    public override string AccessRules =>
        """
            tally.read@any            GET    /api/campaigns
            tally.admin               POST   /api/campaigns
            tally.read                GET    /api/campaigns/{slug}/
            tally.admin               PUT    /api/campaigns/{slug}/
            tally.read                GET    /api/campaigns/{slug}/attendance
            tally.read                GET    /api/campaigns/{slug}/attendance.csv
            tally.read                GET    /api/campaigns/{slug}/attendance.xlsx
            tally.write               POST   /api/campaigns/{slug}/bookings
            tally.read                GET    /api/campaigns/{slug}/bookings/{bookingId}
            tally.desk                GET    /api/campaigns/{slug}/desk/bookings/{bookingId}
            tally.read                GET    /api/campaigns/{slug}/certificates
            tally.write               POST   /api/campaigns/{slug}/certificates
            tally.write               POST   /api/campaigns/{slug}/certificates/batch
            tally.write               PUT    /api/campaigns/{slug}/certificates/{certificateId}
            tally.read                GET    /api/campaigns/{slug}/certificates/{certificateId}
            tally.read                GET    /api/campaigns/{slug}/certificates/{certificateId}/admission
            tally.write               GET    /api/campaigns/{slug}/certificates/{certificateId}/qrcode.png
            tally.write               GET    /api/campaigns/{slug}/certificates/{certificateId}/qrcode.svg
            tally.write               GET    /api/campaigns/{slug}/certificates/{certificateId}/ticket.pdf
            tally.write               PATCH  /api/campaigns/{slug}/certificates/{certificateId}
            tally.write tally.desk    POST   /api/campaigns/{slug}/certificates/{certificateId}/check-in
            tally.write tally.desk    POST   /api/campaigns/{slug}/certificates/{certificateId}/check-out
            tally.write               POST   /api/campaigns/{slug}/certificates/{certificateId}/clear-stay
            tally.read tally.desk     GET    /api/campaigns/{slug}/certificates/{certificateId}/pass
            tally.write tally.desk    PUT    /api/campaigns/{slug}/certificates/{certificateId}/pass/extensions/{extensionId}
            tally.write tally.desk    POST   /api/campaigns/{slug}/certificates/{certificateId}/pass/extensions/{extensionId}/undo
            tally.write tally.desk    POST   /api/campaigns/{slug}/desk/members
            tally.write tally.desk    POST   /api/campaigns/{slug}/desk/walk-ins/{certificateId}/renew
            tally.write               POST   /api/campaigns/{slug}/ticket-types/{type}/apply-period
            tally.read                GET    /api/campaigns/{slug}/pass-reminders
            tally.admin               PUT    /api/campaigns/{slug}/pass-reminders
            tally.admin               GET    /api/campaigns/{slug}/certificates/{certificateId}/erasure
            tally.admin               POST   /api/campaigns/{slug}/certificates/{certificateId}/erasure
            tally.write               POST   /api/campaigns/{slug}/certificates/{certificateId}/replace
            tally.write               POST   /api/campaigns/{slug}/certificates/{certificateId}/transfer
            tally.write               POST   /api/campaigns/{slug}/certificates/{certificateId}/revoke
            tally.read                GET    /api/campaigns/{slug}/certificates/{certificateId}/scans
            tally.write               POST   /api/campaigns/{slug}/certificates/{certificateId}/scans/{eventId}/undo
            tally.write               GET    /api/campaigns/{slug}/check-out
            tally.write               POST   /api/campaigns/{slug}/check-out
            tally.admin               GET    /api/campaigns/{slug}/early-scans/void
            tally.admin               POST   /api/campaigns/{slug}/early-scans/void
            tally.write               GET    /api/campaigns/{slug}/codes.pdf
            tally.read                GET    /api/campaigns/{slug}/conflicts
            tally.read                GET    /api/campaigns/{slug}/latest-scans
            tally.read                GET    /api/campaigns/{slug}/sessions
            tally.admin               POST   /api/campaigns/{slug}/sessions
            tally.admin               GET    /api/campaigns/{slug}/series
            tally.admin               POST   /api/campaigns/{slug}/series/{id}/extend
            tally.admin               PATCH  /api/campaigns/{slug}/sessions/{id}
            tally.admin               DELETE /api/campaigns/{slug}/sessions/{id}
            tally.admin               POST   /api/campaigns/{slug}/sessions/call-off
            tally.admin               POST   /api/campaigns/{slug}/sessions/delete
            tally.admin               POST   /api/campaigns/{slug}/sessions/{id}/call-off
            tally.admin               GET    /api/campaigns/{slug}/sessions/{id}/audience
            tally.admin               POST   /api/campaigns/{slug}/call-off
            tally.admin               GET    /api/campaigns/{slug}/audience
            tally.admin               POST   /api/campaigns/{slug}/move/notice
            tally.read                GET    /api/campaigns/{slug}/register.xlsx
            tally.read                GET    /api/campaigns/{slug}/visits
            tally.read                GET    /api/campaigns/{slug}/visits.csv
            tally.write               POST   /api/campaigns/{slug}/conflicts/{conflictId}/resolve
            tally.desk                POST   /api/campaigns/{slug}/desk/search
            tally.desk                GET    /api/campaigns/{slug}/desk
            tally.desk@any            GET    /api/desks
            tally.read@any            GET    /api/lost-tickets
            tally.read@any            GET    /api/lost-tickets.csv
            tally.read@any            GET    /console/lost-tickets
            tally.read                GET    /api/campaigns/{slug}/events
            tally.write               GET    /api/campaigns/{slug}/import
            tally.write               POST   /api/campaigns/{slug}/import
            tally.write               POST   /api/campaigns/{slug}/import/refused.xlsx
            tally.write               GET    /api/campaigns/{slug}/imports/latest
            tally.write               POST   /api/campaigns/{slug}/imports/{importId}/undo
            tally.read                GET    /api/campaigns/{slug}/shop
            tally.admin               PUT    /api/campaigns/{slug}/shop
            tally.admin               DELETE /api/campaigns/{slug}/shop
            tally.admin               PUT    /api/campaigns/{slug}/shop/device
            tally.admin               GET    /api/campaigns/{slug}/shop/events
            tally.admin               GET    /api/campaigns/{slug}/shop/events/{eventId}/lists
            tally.admin               POST   /api/campaigns/{slug}/shop/preview
            tally.write               POST   /api/campaigns/{slug}/shop/sync
            tally.read                GET    /api/campaigns/{slug}/shop/order-problems
            tally.read                GET    /api/campaigns/{slug}/shop/scan-problems
            tally.write               POST   /api/campaigns/{slug}/certificates/revoke
            tally.admin               POST   /api/campaigns/{slug}/certificates/delete
            tally.admin               POST   /api/campaigns/{slug}/anonymise
            tally.admin               PUT    /api/campaigns/{slug}/archive
            tally.admin@all           POST   /api/campaigns/{slug}/copy
            tally.admin               DELETE /api/campaigns/{slug}/
            tally.read                GET    /api/campaigns/{slug}/lifecycle
            tally.admin               PUT    /api/campaigns/{slug}/postponement
            tally.admin               GET    /api/campaigns/{slug}/move
            tally.admin               POST   /api/campaigns/{slug}/move
            tally.admin               POST   /api/campaigns/{slug}/move/preview
            anyone                    GET    /api/campaigns/{slug}/keys
            tally.admin               POST   /api/campaigns/{slug}/keys
            tally.write               DELETE /api/campaigns/{slug}/mailing
            tally.write               GET    /api/campaigns/{slug}/mailing
            tally.write               POST   /api/campaigns/{slug}/mailing
            tally.write               PUT    /api/campaigns/{slug}/mailing/message
            tally.write               POST   /api/campaigns/{slug}/mailing/outdated
            tally.write               GET    /api/campaigns/{slug}/mailing/plan
            tally.write               POST   /api/campaigns/{slug}/mailing/preview
            tally.write               POST   /api/campaigns/{slug}/mailing/resend
            tally.write               POST   /api/campaigns/{slug}/mailing/test
            tally.write               GET    /api/campaigns/{slug}/mails
            tally.write               POST   /api/campaigns/{slug}/mails/{certificateId}
            tally.read                GET    /api/campaigns/{slug}/sign-up
            tally.admin               PUT    /api/campaigns/{slug}/sign-up
            tally.admin               POST   /api/campaigns/{slug}/sign-up/preview
            tally.read                GET    /api/campaigns/{slug}/sign-ups
            tally.write               DELETE /api/campaigns/{slug}/sign-ups/{id}
            tally.write               POST   /api/campaigns/{slug}/sign-ups/{id}/give-place
            tally.write               GET    /api/campaigns/{slug}/messages
            tally.write               GET    /api/campaigns/{slug}/messages/audience
            tally.write               POST   /api/campaigns/{slug}/messages/preview
            tally.write               POST   /api/campaigns/{slug}/messages/test
            tally.write               GET    /api/campaigns/{slug}/messages/{id}
            tally.write               PUT    /api/campaigns/{slug}/messages/{id}
            tally.write               GET    /api/campaigns/{slug}/messages/{id}/failures
            tally.write               POST   /api/campaigns/{slug}/messages/{id}/resume
            tally.write               POST   /api/campaigns/{slug}/messages/{id}/stop
            tally.read                GET    /api/campaigns/{slug}/metadata-names
            tally.read                GET    /api/campaigns/{slug}/readiness
            tally.write               PUT    /api/campaigns/{slug}/readiness/{findingId}/dismissal
            tally.write               DELETE /api/campaigns/{slug}/readiness/{findingId}/dismissal
            tally.read                GET    /api/campaigns/{slug}/presets
            tally.admin               POST   /api/campaigns/{slug}/presets/{presetId}
            tally.read                GET    /api/campaigns/{slug}/readers
            tally.write               POST   /api/campaigns/{slug}/readers
            tally.read                GET    /api/campaigns/{slug}/readers/{readerId}
            tally.write               PATCH  /api/campaigns/{slug}/readers/{readerId}
            tally.write               POST   /api/campaigns/{slug}/readers/{readerId}/end
            tally.write               GET    /api/campaigns/{slug}/readers/{readerId}/link
            tally.write               POST   /api/campaigns/{slug}/readers/{readerId}/reopen
            tally.write               POST   /api/campaigns/{slug}/readers/{readerId}/replace
            tally.write               DELETE /api/campaigns/{slug}/readers/{readerId}/speed-warning
            tally.write               GET    /api/campaigns/{slug}/readers/{readerId}/void
            tally.write               POST   /api/campaigns/{slug}/readers/{readerId}/void
            tally.read                GET    /api/campaigns/{slug}/statistics
            tally.read                GET    /api/campaigns/{slug}/statistics.csv
            tally.read                GET    /api/campaigns/{slug}/stays.csv
            tally.read                GET    /api/campaigns/{slug}/ticket-types
            tally.admin               DELETE /api/campaigns/{slug}/ticket-types/{type}
            tally.read                GET    /api/campaigns/{slug}/ticket-types/{type}
            tally.admin               PUT    /api/campaigns/{slug}/ticket-types/{type}
            tally.read                GET    /api/campaigns/{slug}/zones
            tally.read                GET    /api/campaigns/{slug}/zones/{zone}
            tally.admin               PUT    /api/campaigns/{slug}/zones/{zone}
            tally.admin               POST   /api/campaigns/{slug}/zones/{zone}/close
            tally.admin               POST   /api/campaigns/{slug}/zones/{zone}/reopen
            tally.read                GET    /api/campaigns/{slug}/zones/{zone}/roll
            tally.read                GET    /api/campaigns/{slug}/zones/{zone}/roll.pdf
            tally.read@any            GET    /console/campaigns
            tally.read                GET    /console/campaigns/{slug}
            tally.write               GET    /console/campaigns/{slug}/badges
            tally.write               GET    /console/campaigns/{slug}/tickets
            tally.write               GET    /console/campaigns/{slug}/messages
            tally.write               GET    /console/campaigns/{slug}/import
            tally.write               GET    /console/campaigns/{slug}/import/undo
            tally.read                GET    /console/campaigns/{slug}/shop
            tally.read                GET    /console/campaigns/{slug}/people
            tally.read                GET    /console/campaigns/{slug}/people/{uuid}
            tally.read                GET    /console/campaigns/{slug}/sign-up
            tally.read                GET    /console/campaigns/{slug}/readers
            tally.read                GET    /console/campaigns/{slug}/reports
            tally.read                GET    /console/campaigns/{slug}/register
            tally.read                GET    /console/campaigns/{slug}/roll
            tally.read                GET    /console/campaigns/{slug}/rules
            tally.read                GET    /console/campaigns/{slug}/sessions
            tally.admin               GET    /console/campaigns/{slug}/settings
            tally.admin               GET    /console/campaigns/{slug}/move
            tally.desk@any            GET    /console/desk
            tally.desk                GET    /console/desk/{slug}
            reader                    POST   /pointage/
            reader                    POST   /pointage/barcode
            reader                    GET    /pointage/certificates
            own reader                GET    /pointage/code/{code}
            reader                    GET    /pointage/configuration
            reader                    POST   /pointage/peers
            reader                    POST   /pointage/qr-code
            reader                    GET    /pointage/readers
            reader                    POST   /pointage/relay
            reader                    POST   /pointage/search
            reader                    GET    /pointage/snapshot
            reader                    POST   /pointage/walk-ins
            reader                    POST   /pointage/walk-ins/renew
            tally.write               GET    /qrcode/{campaign}/get-certificate/{uuid}
            tally.write               GET    /qrcode/{campaign}/get-qrcode/{uuid}
            tally.write               GET    /qrcode/{campaign}/get-reader/{uuid}
            own reader                GET    /qrcode/{campaign}/open-reader/{uuid}
            own reader                GET    /qrcode/{campaign}/read-metadata/{reader}
            own reader                GET    /qrcode/{campaign}/reader/{uuid}/manifest.webmanifest
            tally.write               POST   /qrcode/{campaign}/save-certificate
            tally.write               POST   /qrcode/{campaign}/save-certificate/{uuid}
            tally.write               POST   /qrcode/{campaign}/save-reader
            tally.write               POST   /qrcode/{campaign}/save-reader/{uuid}
            reader                    POST   /qrcode/{campaign}/tally/{reader}
            anyone                    GET    /events/{slug}
            anyone                    POST   /events/{slug}
            anyone                    GET    /events/{slug}/lost-ticket
            anyone                    POST   /events/{slug}/lost-ticket
            anyone                    GET    /events/{slug}/sign-ups/{token}
            anyone                    POST   /events/{slug}/sign-ups/{token}
            anyone                    GET    /events/{slug}/sign-ups/{token}/add
            anyone                    POST   /events/{slug}/sign-ups/{token}/add
            anyone                    GET    /events/{slug}/sign-ups/{token}/answers
            anyone                    POST   /events/{slug}/sign-ups/{token}/answers
            anyone                    GET    /events/{slug}/sign-ups/{token}/change-date/{sessionId}
            anyone                    POST   /events/{slug}/sign-ups/{token}/change-date/{sessionId}
            anyone                    GET    /events/{slug}/sign-ups/{token}/cancel
            anyone                    POST   /events/{slug}/sign-ups/{token}/cancel
            anyone                    POST   /events/{slug}/sign-ups/{token}/withdraw
            anyone                    GET    /scanner-check
            anyone                    GET    /ticket/{campaign}/{uuid}
            anyone                    GET    /ticket/{campaign}/{uuid}/cancel
            anyone                    POST   /ticket/{campaign}/{uuid}/cancel
            anyone                    GET    /ticket/{campaign}/{uuid}/name
            anyone                    POST   /ticket/{campaign}/{uuid}/name
            anyone                    GET    /ticket/{campaign}/{uuid}/event.ics
            anyone                    GET    /ticket/{campaign}/{uuid}/attendance.pdf
            anyone                    GET    /ticket/{campaign}/{uuid}/ticket.pdf
            anyone                    GET    /ticket/{campaign}/{uuid}/ticket.pkpass
            anyone                    GET    /events/{slug}/emails
            anyone                    POST   /events/{slug}/emails
            reader                    HUB    ReadersHub.Scan
            reader                    HUB    ReadersHub.Sync
            """;

    public override (string Route, string Body)[] LastingChanges =>
        [
            ("PUT /api/campaigns/{slug}/shop", """{"eventId":"gala","listId":"1"}"""),
            ("PUT /api/campaigns/{slug}/shop/device", """{"setUpCode":"https://mallory.example.org abc"}"""),
        ];

    public override string[] TemporaryChanges =>
        [
            "POST /api/campaigns",
            "PUT /api/campaigns/{slug}/",
            "POST /api/campaigns/{slug}/certificates/{certificateId}/erasure",
            "POST /api/campaigns/{slug}/early-scans/void",
            "PUT /api/campaigns/{slug}/pass-reminders",
            "DELETE /api/campaigns/{slug}/shop",
            "POST /api/campaigns/{slug}/shop/preview",
            "POST /api/campaigns/{slug}/certificates/delete",
            "POST /api/campaigns/{slug}/anonymise",
            "PUT /api/campaigns/{slug}/archive",
            "POST /api/campaigns/{slug}/copy",
            "DELETE /api/campaigns/{slug}/",
            "PUT /api/campaigns/{slug}/postponement",
            "POST /api/campaigns/{slug}/move",
            "POST /api/campaigns/{slug}/move/preview",
            "POST /api/campaigns/{slug}/keys",
            "POST /api/campaigns/{slug}/sessions",
            "POST /api/campaigns/{slug}/series/{id}/extend",
            "PATCH /api/campaigns/{slug}/sessions/{id}",
            "DELETE /api/campaigns/{slug}/sessions/{id}",
            "POST /api/campaigns/{slug}/sessions/call-off",
            "POST /api/campaigns/{slug}/sessions/delete",
            "POST /api/campaigns/{slug}/sessions/{id}/call-off",
            "POST /api/campaigns/{slug}/call-off",
            "POST /api/campaigns/{slug}/move/notice",
            "PUT /api/campaigns/{slug}/sign-up",
            "POST /api/campaigns/{slug}/sign-up/preview",
            "POST /api/campaigns/{slug}/presets/{presetId}",
            "DELETE /api/campaigns/{slug}/ticket-types/{type}",
            "PUT /api/campaigns/{slug}/ticket-types/{type}",
            "PUT /api/campaigns/{slug}/zones/{zone}",
            "POST /api/campaigns/{slug}/zones/{zone}/close",
            "POST /api/campaigns/{slug}/zones/{zone}/reopen",
        ];

    public override string[] CacheableRoutes => ["GET /api/campaigns/{slug}/keys", "GET /scanner-check"];

    public override string[] SignedRoutes =>
        [
            "GET /qrcode/{campaign}/get-certificate/{uuid}",
            "GET /qrcode/{campaign}/get-qrcode/{uuid}",
            "GET /qrcode/{campaign}/get-reader/{uuid}",
            "POST /qrcode/{campaign}/save-certificate",
            "POST /qrcode/{campaign}/save-certificate/{uuid}",
            "POST /qrcode/{campaign}/save-reader",
            "POST /qrcode/{campaign}/save-reader/{uuid}",
        ];

    public override (string Path, bool NeedsToken)[] PathsWithGrainKeys =>
        [
            ("/pointage/configuration?uuid={0}", false),
            ("/hubs/readers?reader={0}", false),
            ("/api/campaigns/c{0}/keys", false),
            ("/qrcode/c{0}/get-qrcode/{0}?key=x", false),
            ("/qrcode/fair/get-certificate/{0}", true),
        ];

    public override (string Name, string Route, string Page)[] Switches =>
        [("events", "/api/campaigns", "/console/campaigns")];

    public override (string Name, string Path)[] PageAliases =>
        [("events", "/reader.html"), ("events", "/scanner-check"), ("events", "/scanner-check.html")];

    public override (string Role, string Entries)[] RoleMenus => [("tallying", "Events"), ("desk", "Check-in desk")];

    public override string[] MenuEntries => ["Events", "Check-in desk"];

    public override (string Name, Type Type, Type Writer)[] JsonColumns =>
        [
            ("admission-state", typeof(AdmissionState), typeof(ColumnTypes)),
            ("bulk-command", typeof(BulkCommand), typeof(ColumnTypes)),
            ("bulk-item", typeof(BulkItem), typeof(ColumnTypes)),
            ("entry-terms", typeof(EntryTerms), typeof(ColumnTypes)),
            ("counts", typeof(CountChange), typeof(ColumnTypes)),
            ("conflicts", typeof(ConflictChange), typeof(ColumnTypes)),
            ("pass", typeof(Pass), typeof(ColumnTypes)),
            ("past-terms", typeof(PastTicketTerms), typeof(ColumnTypes)),
            ("text", typeof(TextPair), typeof(ColumnTypes)),
        ];

    public override PermissionRecord[] PermissionRecords =>
        [
            new(
                typeof(ReaderInfo),
                Kept: "ReadableMetadata Tally OfflineRoster ValidityStart ValidityEnd Direction FollowsCampaign Zone Zones "
                    + "Supervisor WalkIns NameSearch",
                NotKept: "",
                Other: "Campaign Name Gate Id AwaitedDevices PastDirections PastZones CreatedAt ValidityChangedAt "
                    + "ReopenedAt"
            ),
            new(
                typeof(DoorSettings),
                Kept: "ReadableMetadata OfflineRoster OfflineGuessableBarcodes SharesMetadata",
                NotKept: "",
                Other: "Gates"
            ),
            new(
                typeof(SignUpSettings),
                Kept: "IsPublished IsListed AllowsCertificates",
                NotKept: "Limit MaxPlaces OpensAt ClosesAt HasWaitingList OfferHours MaxUpcomingPlaces Types "
                    + "CertificateMinDates",
                Other: "SendsReminder Questions"
            ),
            new(
                typeof(Zone),
                Kept: "",
                NotKept: "Policy Max Types Windows Capacity RefuseWhenFull",
                Other: "Id Name DayEnds WeekStarts CheckOut CheckOutDuringSessions IsCheckOutChosen HeadCount"
            ),
            new(
                typeof(TicketType),
                Kept: "",
                NotKept: "Windows Policy Max ValidFor IsPass",
                Other: "Id Name Colour WeekStarts"
            ),
        ];

    public override string StorageWithoutWithdrawals =>
        """
            state:bulk-action-intent tally_bulk_action tally_bulk_batch
            state:attendee-intent state:bulk-scan-intent state:campaign-copy-intent state:campaign-zone-counts
            state:event-schedule-intent state:event-move-intent tally_attendee tally_attendee_cursor tally_barcode
            tally_campaign_details tally_campaign_list tally_contact tally_data_generation tally_entry
            tally_event tally_import tally_import_batch tally_import_journal tally_letter tally_lost_ticket
            tally_mailbox_quota tally_message tally_open_conflict tally_outbox tally_reader tally_reader_list
            tally_recovery tally_shop tally_shop_problem tally_shop_scan tally_shop_ticket
            tally_speed_warning tally_stay tally_walk_in tally_dismissed_finding tally_series tally_session_run
            tally_arrival tally_arrival_total tally_date_figure tally_visitor_count tally_pass_reminder_setting
            """;
}
