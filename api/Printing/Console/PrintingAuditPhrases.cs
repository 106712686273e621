using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Printing;

/// <summary>The phrases in which the console shows the audited actions for printing.</summary>
internal static class PrintingAuditPhrases
{
    public static IReadOnlyList<AuditPhrase> All { get; } =
    [
        // The log masks the segment after "/members/", so it is always a wildcard here.
        new(Translatable("Checked a member number"), "GET /print/is_union_member"),
        new(
            Translatable("Viewed members"),
            "SearchMembers",
            "GetMember",
            "ListMembers /console/print",
            "GET /api/print/members",
            "GET /api/print/members/*",
            "GET /api/print/members/*/*"
        ),
        new(Translatable("Added a member"), "AddMember", "POST /api/print/members"),
        new(Translatable("Edited a member"), "UpdateMember", "PUT /api/print/members/*/*"),
        new(Translatable("Set the general print limit"), "SetGeneralLimit", "PUT /api/print/member-limit"),
        new(Translatable("Previewed an import"), "POST /api/print/members/import/refused.xlsx"),
        new(Translatable("Imported members"), "PutMembers", "POST /print/is_union_member", "POST /api/print/members/*"),
        new(Translatable("Undid an import of members"), "UndoMemberImport", "POST /api/print/member-imports/*/undo"),
        new(
            Translatable("Removed a member"),
            "RemoveMember",
            "RemoveUnusedMembers",
            "DeleteMember",
            "DELETE /api/print/members/*",
            "DELETE /api/print/members/*/*"
        ),
        new(
            Translatable("Set a member’s limit"),
            "SetMemberLimit",
            "SetMemberLimits",
            "PUT /api/print/members/*/*/limit"
        ),
        new(Translatable("Adjusted a member’s quota"), "GrantSheets", "POST /api/print/members/*/*/grants"),
        new(
            Translatable("Revoked a member’s printer links"),
            "EndMemberPrinters",
            "DELETE /api/print/members/*/*/printers"
        ),
        new(Translatable("Changed guest printing"), "SaveGuestPrinting", "PUT /api/print/guests"),
        new(
            Translatable("Viewed print files"),
            "SearchFiles",
            "GET /api/print/desk/files",
            "GET /api/print/desk/files/*/release"
        ),
        new(Translatable("Viewed a file’s PIN"), "ShowPin", "POST /api/print/desk/files/*/pin"),
        new(Translatable("Released a print over the limit"), "ReleaseJob", "PUT /api/print/desk/files/*/release"),
        new(
            Translatable("Took back the release of a print"),
            "WithdrawJobRelease",
            "DELETE /api/print/desk/files/*/release"
        ),
        new(Translatable("Refunded a print"), "RefundPrint", "PUT /api/print/desk/files/*/refunds/*"),
        new(
            Translatable("Cancelled a print"),
            "CancelJob",
            "CancelTerminalJob",
            "DELETE /api/print/desk/files/*/job",
            "DELETE /api/print/terminals/*/jobs/*"
        ),
        new(Translatable("Removed a file"), "RemoveFile", "DELETE /api/print/desk/files/*"),
        new(
            Translatable("Added a print terminal"),
            "CreateTerminal",
            "ConfirmPairing",
            "POST /api/print/terminals",
            "POST /api/print/terminals/pair"
        ),
        new(Translatable("Renamed a print terminal"), "RenameTerminal", "PATCH /api/print/terminals/*"),
        new(
            Translatable("Updated or restarted a print terminal"),
            "Command",
            "POST /api/print/terminals/*/commands",
            "POST /admin/*",
            "POST /print/admin/*"
        ),
        new(Translatable("Removed a print terminal"), "RemoveTerminal", "DELETE /api/print/terminals/*"),
        new(
            Translatable("Viewed print statistics"),
            "GetStatistics",
            "GET /api/print/statistics",
            "GET /api/print/statistics.csv",
            "GET /api/print/statistics.xlsx"
        ),
        new(
            Translatable("Printed a badge"),
            "PrintBadge",
            "ReprintBadge",
            "POST /api/campaigns/*/certificates/*/badge",
            "POST /pointage/badge"
        ),
        new(
            Translatable("Changed a scanner’s badge printer"),
            "PairBadgePrinter",
            "UnpairBadgePrinter",
            "PUT /api/campaigns/*/readers/*/badge-printer",
            "DELETE /api/campaigns/*/readers/*/badge-printer"
        ),
    ];

    public static IReadOnlyList<AuditTerm> Terms { get; } =
    [
        new($"{AuditTerm.Number} members$", count => TranslatablePlural("{count} member", "{count} members", count)),
        new($"{AuditTerm.Number} sheets$", count => TranslatablePlural("{count} sheet", "{count} sheets", count)),
        new("sheets a month$", _ => TranslatableIn("audit subject", "sheets a month")),
        new("sheets a day(?=$|, [0-9])", _ => TranslatableIn("audit subject", "sheets a day")),
        new("^member(?= [0-9])", _ => TranslatableIn("audit subject", "member")),
        new("^file(?= )", _ => TranslatableIn("audit subject", "file")),
        new("(?<= )job(?= [0-9a-f-]+$)", _ => TranslatableIn("audit subject", "job")),
        new("(?<=[0-9a-f]{8}…? )terminal(?= )", _ => TranslatableIn("audit subject", "print terminal")),
    ];
}
