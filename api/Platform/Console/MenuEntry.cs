using Actors.Api.StaffConsole.Components;

namespace Actors.Api.StaffConsole;

/// <summary>An entry in the console's menu. If it has several pages, they show each other as tabs.</summary>
/// <param name="Module">The module that the entry belongs to, or null for an entry of the administration.</param>
internal sealed record MenuEntry(LocalizableText Title, string Icon, ProductModule? Module, MenuPage[] Pages)
{
    private static readonly MenuEntry[] s_all =
    [
        new(Translatable("Events"), Icons.Named("ticket"), TallyingModule.Product, "campaigns", TallyScopes.Read),
        new(Translatable("Check-in desk"), Icons.Named("user-check"), TallyingModule.Product, "desk", TallyScopes.Desk),
        new(
            TranslatableIn("menu section", "Printing"),
            Icons.Named("printer"),
            PrintingModule.Product,
            [
                new("print/files", PrintScopes.FileService, Translatable("Files")),
                new("print/members", PrintScopes.UserUpdate, Translatable("Members")),
                new("print/guests", PrintScopes.UserUpdate, TranslatableIn("printing", "Guests")),
                new("print/terminals", PrintScopes.TerminalService, Translatable("Print terminals")),
                new("print/terminals/statistics", PrintScopes.TerminalService, Translatable("Statistics")),
            ]
        ),
        new(Translatable("Meetings"), Icons.Named("video"), MeetingsModule.Product, "meetings", MeetingScopes.Manage),
        new(
            Translatable("Notifications"),
            Icons.Named("bell"),
            NotificationsModule.Product,
            "notifications",
            PushScopes.Manage
        ),
        new(Translatable("Permits"), Icons.Named("id-card"), PermitsModule.Product, "permits", PermitScopes.Read),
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
        new(Translatable("System status"), Icons.Named("activity"), module: null, "status", Scopes.ConsoleRead),
        new(Translatable("Settings"), Icons.Named("settings"), module: null, "settings", Scopes.Admin),
    ];

    private MenuEntry(LocalizableText title, string icon, ProductModule? module, string path, string scope)
        : this(title, icon, module, [new MenuPage(path, scope, title)]) { }

    /// <summary>The language area of the entry's pages. It determines the language of the entry's title.</summary>
    public string Area => Module == PrintingModule.Product ? ConsoleState.PrintArea : ConsoleState.GeneralArea;

    /// <summary>Lists the entries of the enabled modules that have a page which the caller can open.</summary>
    public static MenuEntry[] GetVisible(Caller caller, OrganisationProfile organisation) =>
        Array.FindAll(s_all, entry =>
            (entry.Module is not { } module || organisation.IsEnabled(module))
            && entry.GetVisiblePages(caller).Length > 0
        );

    public static MenuEntry? FindByPath(string path) => Array.Find(s_all, entry => entry.FindPage(path) is not null);

    public MenuPage[] GetVisiblePages(Caller caller) =>
        Array.FindAll(Pages, page => caller.HasScopeForAnyCampaign(page.Scope));

    /// <summary>Returns the most specific page that contains a path, or null.</summary>
    public MenuPage? FindPage(string path) => Pages.Where(page => page.Contains(path)).MaxBy(page => page.Path.Length);
}
