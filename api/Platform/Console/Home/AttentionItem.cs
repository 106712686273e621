namespace Actors.Api.StaffConsole.Home;

/// <summary>A problem on the home page, with its cause and the one action that deals with it.</summary>
/// <param name="IsUrgent">Whether people cannot be served until it is fixed.</param>
public sealed record AttentionItem(string Icon, bool IsUrgent, string Title, string Detail, string Action, string Href)
{
    /// <summary>What the problem belongs to, or null. Problems of one group are listed under its title.</summary>
    public AttentionGroup? Group { get; init; }
}

/// <summary>The heading of related problems, and the page that it leads to.</summary>
public sealed record AttentionGroup(string Title, string Href);
