namespace Actors.Api.Auth;

/// <summary>The actions that the audit log records for the platform.</summary>
public static class PlatformAudit
{
    public static readonly AuditAction AddSampleData = new(
        "platform.add_sample_data",
        Translatable("Added sample data")
    );
    public static readonly AuditAction RemoveSampleData = new(
        "platform.remove_sample_data",
        Translatable("Removed sample data")
    );

    // Signing in, the team and API keys.
    public static readonly AuditAction SignIn = new("platform.sign_in", Translatable("Signed in"));
    public static readonly AuditAction SignOut = new("platform.sign_out", Translatable("Signed out"));
    public static readonly AuditAction CreateFirstAccount = new(
        "platform.create_first_account",
        Translatable("Created the first account")
    );
    public static readonly AuditAction RequestPasswordReset = new(
        "platform.request_password_reset",
        Translatable("Asked for a password reset")
    );
    public static readonly AuditAction SetPassword = new("platform.set_password", Translatable("Set a password"));
    public static readonly AuditAction AddPasskey = new("platform.add_passkey", Translatable("Added a passkey"));
    public static readonly AuditAction ChangeOwnAccount = new(
        "platform.change_own_account",
        Translatable("Changed their own account")
    );
    public static readonly AuditAction GuessWrong = new(
        "platform.guess_wrong",
        Translatable("Entered a wrong password, key or code")
    );
    public static readonly AuditAction ViewTeam = new(
        "platform.view_team",
        Translatable("Viewed the team"),
        consoleName: "List"
    );
    public static readonly AuditAction InviteStaff = new(
        "platform.invite_staff",
        Translatable("Invited a team member"),
        consoleName: "Invite"
    );
    public static readonly AuditAction IssueSignInLink = new(
        "platform.issue_sign_in_link",
        Translatable("Created a sign-in link"),
        consoleName: "IssueLink"
    );
    public static readonly AuditAction SetRoles = new("platform.set_roles", Translatable("Changed roles"));
    public static readonly AuditAction DeactivateAccount = new(
        "platform.deactivate_account",
        Translatable("Deactivated an account"),
        consoleName: "Deactivate"
    );
    public static readonly AuditAction ReactivateAccount = new(
        "platform.reactivate_account",
        Translatable("Reactivated an account"),
        consoleName: "Reactivate"
    );
    public static readonly AuditAction DeleteAccount = new(
        "platform.delete_account",
        Translatable("Deleted an account"),
        consoleName: "Delete"
    );
    public static readonly AuditAction ViewSessions = new(
        "platform.view_sessions",
        Translatable("Viewed sessions"),
        consoleName: "List"
    );
    public static readonly AuditAction EndSession = new(
        "platform.end_session",
        Translatable("Ended a session"),
        consoleName: "End"
    );
    public static readonly AuditAction CreateToken = new(
        "platform.create_token",
        Translatable("Created an API key"),
        consoleName: "Create"
    );
    public static readonly AuditAction RevokeToken = new(
        "platform.revoke_token",
        Translatable("Revoked an API key"),
        consoleName: "Revoke"
    );

    // Settings and operations.
    public static readonly AuditAction SaveOrganisation = new(
        "platform.save_organisation",
        Translatable("Changed the organisation’s details")
    );
    public static readonly AuditAction ChangeLogo = new(
        "platform.change_logo",
        Translatable("Changed the logo"),
        consoleName: "SaveLogo"
    );
    public static readonly AuditAction ChangePublicAddress = new(
        "platform.change_public_address",
        Translatable("Changed the public address"),
        consoleName: "SavePublicAddress"
    );
    public static readonly AuditAction OpenLocalNetwork = new(
        "platform.open_local_network",
        Translatable("Opened Actors to the local network")
    );
    public static readonly AuditAction CloseLocalNetwork = new(
        "platform.close_local_network",
        Translatable("Closed Actors to the local network")
    );
    public static readonly AuditAction ReplaceAuthority = new(
        "platform.replace_authority",
        Translatable("Replaced the certificate authority")
    );
    public static readonly AuditAction ConfirmAuthorityRemoval = new(
        "platform.confirm_authority_removal",
        Translatable("Confirmed that phones no longer have the old certificate")
    );
    public static readonly AuditAction SwitchModule = new(
        "platform.switch_module",
        Translatable("Switched a module on or off")
    );
    public static readonly AuditAction ChangeMailServer = new(
        "platform.change_mail_server",
        Translatable("Changed the mail server"),
        consoleName: "SaveMailServer"
    );
    public static readonly AuditAction ResumeMail = new("platform.resume_mail", Translatable("Resumed sending emails"));
    public static readonly AuditAction TestMailServer = new(
        "platform.test_mail_server",
        Translatable("Sent a test email")
    );
    public static readonly AuditAction TestProxyUpload = new(
        "platform.test_proxy_upload",
        Translatable("Tested the proxy’s upload limit")
    );
    public static readonly AuditAction RecordBackup = new("platform.record_backup", Translatable("Recorded a backup"));
    public static readonly AuditAction MakeBackup = new("platform.make_backup", Translatable("Made a backup"));
    public static readonly AuditAction DownloadBackup = new(
        "platform.download_backup",
        Translatable("Downloaded a backup")
    );
    public static readonly AuditAction ConfirmDate = new("platform.confirm_date", Translatable("Confirmed the date"));
    public static readonly AuditAction RestoreBackup = new(
        "platform.restore_backup",
        Translatable("Restored a backup")
    );
    public static readonly AuditAction ConfirmLoss = new(
        "platform.confirm_loss",
        Translatable("Confirmed a loss of data")
    );
    public static readonly AuditAction ForgetProcess = new(
        "platform.forget_process",
        Translatable("Removed a stopped process")
    );
    public static readonly AuditAction HideSetupChecklist = new(
        "platform.hide_setup_checklist",
        Translatable("Hid the setup checklist")
    );
    public static readonly AuditAction CreateWebhook = new(
        "platform.create_webhook",
        Translatable("Added a webhook"),
        consoleName: "Create"
    );
    public static readonly AuditAction UpdateWebhook = new(
        "platform.update_webhook",
        Translatable("Changed a webhook"),
        consoleName: "Update"
    );
    public static readonly AuditAction EnableWebhook = new(
        "platform.enable_webhook",
        Translatable("Enabled a webhook"),
        consoleName: "Enable"
    );
    public static readonly AuditAction DisableWebhook = new(
        "platform.disable_webhook",
        Translatable("Disabled a webhook"),
        consoleName: "Disable"
    );
    public static readonly AuditAction ReplaceWebhookSecret = new(
        "platform.replace_webhook_secret",
        Translatable("Replaced a webhook’s secret"),
        consoleName: "ReplaceSecret"
    );
    public static readonly AuditAction TestWebhook = new(
        "platform.test_webhook",
        Translatable("Tested a webhook"),
        consoleName: "Test"
    );
    public static readonly AuditAction DeleteWebhook = new(
        "platform.delete_webhook",
        Translatable("Deleted a webhook"),
        consoleName: "Delete"
    );
    public static readonly AuditAction ListDeliveries = new(
        "platform.list_deliveries",
        Translatable("Viewed webhook deliveries")
    );
    public static readonly AuditAction ResendDelivery = new(
        "platform.resend_delivery",
        Translatable("Resent a webhook delivery"),
        consoleName: "Resend"
    );
    public static readonly AuditAction SkipDelivery = new(
        "platform.skip_delivery",
        Translatable("Skipped a webhook delivery"),
        consoleName: "Skip"
    );

    // Data protection.
    public static readonly AuditAction FindPerson = new(
        "platform.find_person",
        Translatable("Searched for personal data")
    );
    public static readonly AuditAction ExportPersonalData = new(
        "platform.export_personal_data",
        Translatable("Exported personal data")
    );
    public static readonly AuditAction ErasePersonalData = new(
        "platform.erase_personal_data",
        Translatable("Erased personal data")
    );
    public static readonly AuditAction GetErasureStatus = new(
        "platform.get_erasure_status",
        Translatable("Checked an erasure")
    );
    public static readonly AuditAction ChangeRetention = new(
        "platform.change_retention",
        Translatable("Changed retention periods")
    );

    // Requests that were refused and have no action of their own, and the overflow of a flood.
    public static readonly AuditAction UsePage = new("platform.use_page", Translatable("Used a console page"));
    public static readonly AuditAction RequestData = new("platform.request_data", Translatable("Requested data"));
    public static readonly AuditAction SendRequest = new("platform.send_request", Translatable("Sent a request"));
    public static readonly AuditAction Other = new("platform.other", Translatable("Other action"));

    // These have the code of an action above. Only the published text of a console event differs.
    public static readonly AuditAction GetStaff = ViewTeam.WithConsoleName("Get");
    public static readonly AuditAction RemoveLogo = ChangeLogo.WithConsoleName("RemoveLogo");
    public static readonly AuditAction RemovePublicAddress = ChangePublicAddress.WithConsoleName("RemovePublicAddress");
    public static readonly AuditAction RemoveMailServer = ChangeMailServer.WithConsoleName("RemoveMailServer");
    public static readonly AuditAction TestMail = TestMailServer.WithConsoleName("TestMail");
}
