namespace Actors.Api.Auth;

/// <summary>The platform's own scopes. <see cref="AccessCatalog"/> adds those of the modules.</summary>
public static class Scopes
{
    /// <summary>Grants every scope, and allows managing tokens.</summary>
    public const string Admin = "admin";
    public const string AuditRead = "audit.read";
    public const string ConsoleRead = "console.read";
    public const string PrivacyManage = "privacy.manage";
    public const string ReportsRead = "reports.read";
}
