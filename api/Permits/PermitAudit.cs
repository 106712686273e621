namespace Actors.Api.Permits;

/// <summary>The actions that the audit log records for permits.</summary>
internal static class PermitAudit
{
    public static readonly AuditAction ViewPermits = new(
        "permits.view_permits",
        Translatable("Viewed permits"),
        consoleName: "SearchPermits"
    );
    public static readonly AuditAction LookUpPermit = new("permits.look_up_permit", Translatable("Looked up permits"));
    public static readonly AuditAction SavePermitDetail = new(
        "permits.save_permit_detail",
        Translatable("Saved an extra detail for permits")
    );
    public static readonly AuditAction DeletePermitDetail = new(
        "permits.delete_permit_detail",
        Translatable("Deleted an extra detail from all permits")
    );
    public static readonly AuditAction SavePermitKind = new(
        "permits.save_permit_kind",
        Translatable("Saved a kind of permit")
    );
    public static readonly AuditAction RemovePermitKind = new(
        "permits.remove_permit_kind",
        Translatable("Removed a kind of permit")
    );
    public static readonly AuditAction ExportPermits = new("permits.export_permits", Translatable("Exported permits"));
    public static readonly AuditAction FailPublicCheck = new(
        "permits.fail_public_check",
        Translatable("Ran a public check that found no valid permit")
    );
    public static readonly AuditAction EnterPermit = new("permits.enter_permit", Translatable("Entered a permit"));
    public static readonly AuditAction ChangePermitHolder = new(
        "permits.change_permit_holder",
        Translatable("Gave a permit a new holder")
    );
    public static readonly AuditAction CorrectPermit = new(
        "permits.correct_permit",
        Translatable("Corrected a permit")
    );
    public static readonly AuditAction ReplacePermitSheet = new(
        "permits.replace_permit_sheet",
        Translatable("Replaced a permit’s sheet")
    );
    public static readonly AuditAction EmailPermitSheet = new(
        "permits.email_permit_sheet",
        Translatable("Emailed a permit’s sheet")
    );
    public static readonly AuditAction RenewPermit = new("permits.renew_permit", Translatable("Renewed a permit"));
    public static readonly AuditAction RenewPermits = new("permits.renew_permits", Translatable("Renewed permits"));
    public static readonly AuditAction RemovePermitTerm = new(
        "permits.remove_permit_term",
        Translatable("Removed a term of a permit")
    );
    public static readonly AuditAction WithdrawPermit = new(
        "permits.withdraw_permit",
        Translatable("Withdrew a permit")
    );
    public static readonly AuditAction ReinstatePermit = new(
        "permits.reinstate_permit",
        Translatable("Reinstated a permit")
    );
    public static readonly AuditAction StartPermitImport = new(
        "permits.start_permit_import",
        Translatable("Started an import of permits")
    );
    public static readonly AuditAction ImportPermits = new("permits.import_permits", Translatable("Imported permits"));
    public static readonly AuditAction UndoPermitImport = new(
        "permits.undo_permit_import",
        Translatable("Undid an import or a renewal of permits")
    );
    public static readonly AuditAction ViewDossiers = new(
        "permits.view_dossiers",
        Translatable("Viewed dossiers"),
        consoleName: "SearchFaulty"
    );
    public static readonly AuditAction SaveDossier = new("permits.save_dossier", Translatable("Saved a dossier"));
    public static readonly AuditAction ImportDossiers = new(
        "permits.import_dossiers",
        Translatable("Imported dossiers")
    );
    public static readonly AuditAction DeleteDossier = new("permits.delete_dossier", Translatable("Deleted a dossier"));
    public static readonly AuditAction IssueQrCode = new(
        "permits.issue_qr_code",
        Translatable("Issued a permit’s QR code")
    );
    public static readonly AuditAction ViewAlerts = new(
        "permits.view_alerts",
        Translatable("Viewed alerts"),
        consoleName: "SearchAlerts"
    );
    public static readonly AuditAction ChangeAlert = new("permits.change_alert", Translatable("Updated an alert"));
    public static readonly AuditAction SwitchInstructorMails = new(
        "permits.switch_instructor_mails",
        Translatable("Changed the morning email to instructors")
    );
    public static readonly AuditAction DeleteAlerts = new("permits.delete_alerts", Translatable("Deleted all alerts"));
    public static readonly AuditAction GetReport = new(
        "permits.get_report",
        Translatable("Downloaded a monthly report")
    );
    public static readonly AuditAction SaveReportRecipients = new(
        "permits.save_report_recipients",
        Translatable("Changed the recipients of the permit reports")
    );
    public static readonly AuditAction SendTestReport = new(
        "permits.send_test_report",
        Translatable("Sent a test of a permit report")
    );
    public static readonly AuditAction SaveDossierSource = new(
        "permits.save_dossier_source",
        Translatable("Changed the dossier source or its fields")
    );
    public static readonly AuditAction TestDossierSource = new(
        "permits.test_dossier_source",
        Translatable("Tested the dossier source")
    );
    public static readonly AuditAction DeleteEarlierDossiers = new(
        "permits.delete_earlier_dossiers",
        Translatable("Deleted dossiers from an earlier source")
    );
    public static readonly AuditAction KeepEarlierDossiers = new(
        "permits.keep_earlier_dossiers",
        Translatable("Kept the permits from an earlier source as entered ones")
    );
    public static readonly AuditAction SavePermitReminders = new(
        "permits.save_permit_reminders",
        Translatable("Changed the reminders for permits")
    );
    public static readonly AuditAction ListChecks = new("permits.list_checks", Translatable("Viewed permit checks"));
    public static readonly AuditAction RunSchedule = new("permits.run_schedule", Translatable("Ran a scheduled task"));
    public static readonly AuditAction PreviewImport = new(
        "permits.preview_import",
        Translatable("Previewed an import"),
        consoleName: "Preview"
    );
    public static readonly AuditAction PreviewUndo = new(
        "permits.preview_undo",
        Translatable("Previewed the undo of an import")
    );

    // These have the code of an action above. Only the published text of a console event differs.
    public static readonly AuditAction GetPermit = ViewPermits.WithConsoleName("GetPermit");
    public static readonly AuditAction PreviewRenewals = ViewPermits.WithConsoleName("PreviewRenewals");
}
