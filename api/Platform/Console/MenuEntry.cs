namespace Actors.Api.StaffConsole;

/// <summary>An entry in the console's menu. If it has several pages, they show each other as tabs.</summary>
/// <param name="Module">The module that the entry belongs to, or null for an entry of the administration.</param>
public sealed record MenuEntry(LocalizableText Title, string Icon, ProductModule? Module, MenuPage[] Pages)
{
    public MenuEntry(LocalizableText title, string icon, ProductModule? module, string path, string scope)
        : this(title, icon, module, [new MenuPage(path, scope, title)]) { }

    /// <summary>The language area of the entry's pages. It determines the language of the entry's title.</summary>
    public string Area => ConsoleState.GetArea(Pages[0].Href);

    public MenuPage[] GetVisiblePages(Caller caller) =>
        Array.FindAll(Pages, page => caller.HasScopeForAnyCampaign(page.Scope));

    /// <summary>Returns the most specific page that contains a path, or null.</summary>
    public MenuPage? FindPage(string path) => Pages.Where(page => page.Contains(path)).MaxBy(page => page.Path.Length);
}
