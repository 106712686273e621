namespace Actors.Platform.Tests;

internal sealed class PrintingFacts : ModuleFacts
{
    public override string AccessRules =>
        """
            print.terminal.service    POST   /admin/reboot
            print.terminal.service    POST   /admin/update
            tally.read tally.desk     GET    /api/campaigns/{slug}/badge-printers
            tally.write tally.desk    POST   /api/campaigns/{slug}/certificates/{certificateId}/badge
            tally.write               DELETE /api/campaigns/{slug}/readers/{readerId}/badge-printer
            tally.read tally.desk     GET    /api/campaigns/{slug}/readers/{readerId}/badge-printer
            tally.write+print.terminal.service PUT /api/campaigns/{slug}/readers/{readerId}/badge-printer
            anyone                    POST   /api/print/claims
            anyone                    GET    /api/print/configuration
            print.file.service        GET    /api/print/desk/counts
            print.file.service        GET    /api/print/desk/files
            print.file.service        DELETE /api/print/desk/files/{fileId}/
            print.file.service        DELETE /api/print/desk/files/{fileId}/job
            print.file.service        POST   /api/print/desk/files/{fileId}/pin
            print.file.service        PUT    /api/print/desk/files/{fileId}/refunds/{printId}
            print.file.service        DELETE /api/print/desk/files/{fileId}/release
            print.file.service        GET    /api/print/desk/files/{fileId}/release
            print.file.service        PUT    /api/print/desk/files/{fileId}/release
            print.file.service        DELETE /api/print/desk/prints/{printId}/
            print.file.service        PUT    /api/print/desk/prints/{printId}/refund
            print.file.service        GET    /api/print/desk/refund-requests/
            print.file.service        POST   /api/print/desk/refund-requests/{printId}/decline
            print.file.service        POST   /api/print/desk/refund-requests/{printId}/grant
            anyone                    GET    /api/print/files/{pin}/
            anyone                    PUT    /api/print/files/{pin}/document
            anyone                    DELETE /api/print/files/{pin}/job
            anyone                    PUT    /api/print/files/{pin}/missing-prints/{printId}
            anyone                    DELETE /api/print/files/{pin}/prints/{printId}
            print.user.update         GET    /api/print/groups
            print.user.update         POST   /api/print/groups
            print.user.update         DELETE /api/print/groups/{groupId}
            print.user.update         GET    /api/print/groups/{groupId}
            print.user.update         PUT    /api/print/groups/{groupId}
            print.user.update         GET    /api/print/guests
            print.user.update         PUT    /api/print/guests
            print.user.create+print.user.update+print.user.delete GET /api/print/member-imports
            print.user.create+print.user.update+print.user.delete POST /api/print/member-imports/{importId}/undo
            print.user.update         GET    /api/print/member-limit
            print.user.update         PUT    /api/print/member-limit
            print.user.update         GET    /api/print/members
            print.user.create         POST   /api/print/members
            print.user.delete         DELETE /api/print/members/by-id/{memberId}/
            print.user.update         GET    /api/print/members/by-id/{memberId}/
            print.user.update         PUT    /api/print/members/by-id/{memberId}/
            print.user.update         POST   /api/print/members/by-id/{memberId}/grants
            print.user.update         PUT    /api/print/members/by-id/{memberId}/limit
            print.user.update         DELETE /api/print/members/by-id/{memberId}/printers
            print.user.update         GET    /api/print/members/by-id/{memberId}/prints
            print.user.create+print.user.update+print.user.delete POST /api/print/members/import
            print.user.create+print.user.update+print.user.delete POST /api/print/members/import/refused.xlsx
            print.user.delete         DELETE /api/print/members/{number}
            anyone                    POST   /api/print/pairings
            anyone                    GET    /api/print/pairings/{id}
            anyone                    POST   /api/print/printers
            anyone                    DELETE /api/print/printers/{secret}/
            anyone                    GET    /api/print/printers/{secret}/
            anyone                    PUT    /api/print/printers/{secret}/mail
            anyone                    POST   /api/print/printers/{secret}/mail/codes
            anyone                    GET    /api/print/printers/{secret}/printer.mobileconfig
            anyone                    GET    /api/print/printers/{secret}/qr.svg
            anyone                    POST   /api/print/printers/{secret}/tokens
            print.terminal.service    GET    /api/print/report
            print.terminal.service    GET    /api/print/report.xlsx
            print.terminal.service    GET    /api/print/statistics
            print.terminal.service    GET    /api/print/statistics.csv
            print.terminal.service    GET    /api/print/statistics.xlsx
            anyone                    POST   /api/print/terminal-printer
            print.terminal.service    GET    /api/print/terminals/
            print.terminal.service    POST   /api/print/terminals/
            print.terminal.service    POST   /api/print/terminals/pair
            print.terminal.service    DELETE /api/print/terminals/{terminalId}
            print.terminal.service    GET    /api/print/terminals/{terminalId}
            print.terminal.service    PATCH  /api/print/terminals/{terminalId}
            print.terminal.service    POST   /api/print/terminals/{terminalId}/commands
            print.terminal.service    DELETE /api/print/terminals/{terminalId}/jobs/{jobId}
            print.terminal.service    DELETE /api/print/terminals/{terminalId}/pin-lock
            token                     GET    /auth/me
            print.file.service        GET    /console/print/files
            print.user.update         GET    /console/print/groups
            print.user.update         GET    /console/print/guests
            print.user.update         GET    /console/print/members
            print.user.create+print.user.update+print.user.delete GET /console/print/members/import
            print.file.service        GET    /console/print/refunds
            print.terminal.service    GET    /console/print/terminals
            print.terminal.service    GET    /console/print/terminals/statistics
            print.terminal.service    GET    /console/print/terminals/{terminalId}/jobs
            anyone                    GET    /ipp/print/{key}/
            anyone                    POST   /ipp/print/{key}/
            anyone                    POST   /ipp/print/{key}/{job:int}
            reader                    POST   /pointage/badge
            anyone                    GET    /print
            anyone                    GET    /print.{language}.webmanifest
            print.terminal.service    POST   /print/admin/reboot
            print.terminal.service    POST   /print/admin/update
            anyone                    POST   /print/file
            anyone                    DELETE /print/file/{pin}/
            anyone                    GET    /print/file/{pin}/
            anyone                    PATCH  /print/file/{pin}/
            anyone                    POST   /print/file/{pin}/
            anyone                    GET    /print/is_union_member
            print.user.create+print.user.update+print.user.delete POST /print/is_union_member
            anyone                    GET    /print/qr
            anyone                    POST   /print/qr
            anyone                    POST   /print/share
            anyone                    GET    /print/static/{filename}
            anyone                    GET    /qr
            anyone                    POST   /qr
            anyone                    GET    /terminal
            anyone                    GET    /terminals
            print.qr_task.get         HUB    TerminalsHub.Acknowledge
            print.qr_task.get         HUB    TerminalsHub.GetPinLockSeconds
            print.qr_task.get         HUB    TerminalsHub.Print
            print.qr_task.get         HUB    TerminalsHub.Printer
            print.qr_task.get         HUB    TerminalsHub.Progress
            """;

    public override (string Name, string Value)[] AccessSettings =>
        [("Print:PinMisses", "1000000"), ("Print:TotalPinMisses", "1000000")];

    public override string[] CacheableRoutes => ["GET /print", "GET /print.{language}.webmanifest", "GET /terminal"];

    public override (string Path, bool NeedsToken)[] PathsWithGrainKeys =>
        [("/api/print/pairings/AA{1}secret", false), ("/api/print/files/{1}", true)];

    public override (string Name, string Route, string Page)[] Switches =>
        [("printing", "/api/print/configuration", "/print")];

    public override (string Name, string Path)[] PageAliases =>
        [("printing", "/print.html"), ("printing", "/terminal.html")];

    public override string[] PublicPages => ["/print"];

    public override (string Role, string Entries)[] RoleMenus => [("printing", "Printing")];

    public override string[] MenuEntries => ["Printing"];

    public override string[] AddressSettings => ["QR_TOKEN_PREFIX"];

    public override string[] SelfExplanatorySettings => ["Mailbox:Address", "Mailbox:Interval"];

    public override (string Name, Type Type, Type Writer)[] JsonColumns =>
        [
            ("document-settings", typeof(DocumentSettings), typeof(ColumnTypes)),
            ("member-terms", typeof(MemberTerms), typeof(ColumnTypes)),
        ];

    public override string StorageWithoutWithdrawals =>
        """
            print_badge print_chunk print_content print_deleted_member print_fact print_file print_file_expiry
            print_general_limit print_grant print_guest_file print_kept print_mail_code print_mailbox print_printer_job
            print_terminal print_terminal_printer state:pairing
            state:qr-token print_import print_import_change state:member-undo-intent print_refund_request
            """;
}
