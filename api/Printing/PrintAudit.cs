namespace Actors.Api.Printing;

/// <summary>The actions that the audit log records for printing.</summary>
internal static class PrintAudit
{
    public static readonly AuditAction CheckMemberNumber = new(
        "print.check_member_number",
        Translatable("Checked a member number")
    );
    public static readonly AuditAction ViewMembers = new(
        "print.view_members",
        Translatable("Viewed members"),
        consoleName: "SearchMembers"
    );
    public static readonly AuditAction AddMember = new("print.add_member", Translatable("Added a member"));
    public static readonly AuditAction UpdateMember = new("print.update_member", Translatable("Edited a member"));
    public static readonly AuditAction SetGeneralLimit = new(
        "print.set_general_limit",
        Translatable("Set the general print limit")
    );
    public static readonly AuditAction AddGroup = new("print.add_group", Translatable("Added a group of members"));
    public static readonly AuditAction UpdateGroup = new(
        "print.update_group",
        Translatable("Edited a group of members")
    );
    public static readonly AuditAction RemoveGroup = new(
        "print.remove_group",
        Translatable("Removed a group of members")
    );
    public static readonly AuditAction PreviewImport = new(
        "print.preview_import",
        Translatable("Previewed an import"),
        consoleName: "Preview"
    );
    public static readonly AuditAction StartMemberImport = new(
        "print.start_member_import",
        Translatable("Started an import of members")
    );
    public static readonly AuditAction ImportMembers = new(
        "print.import_members",
        Translatable("Imported members"),
        consoleName: "PutMembers"
    );
    public static readonly AuditAction UndoMemberImport = new(
        "print.undo_member_import",
        Translatable("Undid an import of members")
    );
    public static readonly AuditAction RemoveMember = new("print.remove_member", Translatable("Removed a member"));
    public static readonly AuditAction SetMemberLimit = new(
        "print.set_member_limit",
        Translatable("Set a member’s limit")
    );
    public static readonly AuditAction GrantSheets = new(
        "print.grant_sheets",
        Translatable("Adjusted a member’s quota")
    );
    public static readonly AuditAction EndMemberPrinters = new(
        "print.end_member_printers",
        Translatable("Revoked a member’s printer links")
    );
    public static readonly AuditAction SaveGuestPrinting = new(
        "print.save_guest_printing",
        Translatable("Changed guest printing")
    );
    public static readonly AuditAction SearchFiles = new("print.search_files", Translatable("Viewed print files"));
    public static readonly AuditAction ShowPin = new("print.show_pin", Translatable("Viewed a file’s PIN"));
    public static readonly AuditAction ReleaseJob = new(
        "print.release_job",
        Translatable("Released a print over the limit")
    );
    public static readonly AuditAction WithdrawJobRelease = new(
        "print.withdraw_job_release",
        Translatable("Took back the release of a print")
    );
    public static readonly AuditAction RefundPrint = new("print.refund_print", Translatable("Refunded a print"));
    public static readonly AuditAction ViewRefundRequests = new(
        "print.view_refund_requests",
        Translatable("Viewed refund requests")
    );
    public static readonly AuditAction DeclineRefund = new("print.decline_refund", Translatable("Declined a refund"));
    public static readonly AuditAction CancelJob = new("print.cancel_job", Translatable("Cancelled a print"));
    public static readonly AuditAction RemoveFile = new("print.remove_file", Translatable("Removed a file"));
    public static readonly AuditAction CreateTerminal = new(
        "print.create_terminal",
        Translatable("Added a print terminal")
    );
    public static readonly AuditAction RenameTerminal = new(
        "print.rename_terminal",
        Translatable("Renamed a print terminal")
    );
    public static readonly AuditAction CommandTerminal = new(
        "print.command_terminal",
        Translatable("Updated or restarted a print terminal"),
        consoleName: "Command"
    );
    public static readonly AuditAction UnlockTerminal = new(
        "print.unlock_terminal",
        Translatable("Unlocked a print terminal")
    );
    public static readonly AuditAction RemoveTerminal = new(
        "print.remove_terminal",
        Translatable("Removed a print terminal")
    );
    public static readonly AuditAction GetStatistics = new(
        "print.get_statistics",
        Translatable("Viewed print statistics")
    );
    public static readonly AuditAction PrintBadge = new("print.print_badge", Translatable("Printed a badge"));
    public static readonly AuditAction ChangeBadgePrinter = new(
        "print.change_badge_printer",
        Translatable("Changed a scanner’s badge printer"),
        consoleName: "PairBadgePrinter"
    );
    public static readonly AuditAction PreviewUndo = new(
        "print.preview_undo",
        Translatable("Previewed the undo of an import")
    );

    // These have the code of an action above. Only the published text of a console event differs.
    public static readonly AuditAction GetMember = ViewMembers.WithConsoleName("GetMember");
    public static readonly AuditAction RemoveUnusedMembers = RemoveMember.WithConsoleName("RemoveUnusedMembers");
    public static readonly AuditAction SetMemberLimits = SetMemberLimit.WithConsoleName("SetMemberLimits");
    public static readonly AuditAction CancelTerminalJob = CancelJob.WithConsoleName("CancelTerminalJob");
    public static readonly AuditAction ConfirmPairing = CreateTerminal.WithConsoleName("ConfirmPairing");
    public static readonly AuditAction UnpairBadgePrinter = ChangeBadgePrinter.WithConsoleName("UnpairBadgePrinter");
}
