namespace Actors.Api.StaffConsole;

/// <summary>A page that a menu entry leads to. It is offered only to users who have its scope.</summary>
/// <param name="Path">The page's path, relative to /console/.</param>
/// <param name="Scope">The required scope. It may be limited to campaigns, so the page must filter its lists.</param>
public sealed record MenuPage(string Path, string Scope, LocalizableText Title)
{
    public string Href => $"/console/{Path}";

    /// <summary>Returns whether a path is this page or one below it.</summary>
    public bool Contains(string path) => $"{path}/".StartsWith($"{Href}/", StringComparison.OrdinalIgnoreCase);
}
