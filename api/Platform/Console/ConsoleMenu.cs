using Actors.Api.StaffConsole.Components;

namespace Actors.Api.StaffConsole;

/// <summary>The console's menu: the entries that modules have registered, followed by the administration.</summary>
internal sealed class ConsoleMenu(IEnumerable<MenuEntry> moduleEntries)
{
    private readonly MenuEntry[] _entries =
    [
        .. moduleEntries,
        new(Translatable("Reports"), Icons.Named("chart-column"), module: null, "reports", Scopes.ReportsRead),
        new(Translatable("Team"), Icons.Named("users"), module: null, "team", Scopes.Admin),
        new(
            Translatable("Integrations"),
            Icons.Named("webhook"),
            Module: null,
            [
                new("tokens", Scopes.Admin, Translatable("API keys")),
                new("webhooks", Scopes.Admin, Translatable("Webhooks")),
            ]
        ),
        new(
            Translatable("Data protection"),
            Icons.Named("user-lock"),
            Module: null,
            [
                new("personal-data", Scopes.PrivacyManage, Translatable("Personal data")),
                new("retention", Scopes.Admin, Translatable("Retention")),
            ]
        ),
        new(Translatable("Audit log"), Icons.Named("shield"), module: null, "audit", Scopes.AuditRead),
        new(
            Translatable("System status"),
            Icons.Named("activity"),
            Module: null,
            [
                new("status", Scopes.ConsoleRead, Translatable("Overview")),
                new("backups", Scopes.Admin, Translatable("Backups")),
            ]
        ),
        new(Translatable("Settings"), Icons.Named("settings"), module: null, "settings", Scopes.Admin),
    ];

    /// <summary>Lists the entries of the enabled modules that have a page which the caller can open.</summary>
    public MenuEntry[] GetVisible(Caller caller, OrganisationProfile organisation) =>
        Array.FindAll(_entries, entry =>
            (entry.Module is not { } module || organisation.IsEnabled(module))
            && entry.GetVisiblePages(caller).Length > 0
        );

    public MenuEntry? FindByPath(string path) => Array.Find(_entries, entry => entry.FindPage(path) is not null);
}
