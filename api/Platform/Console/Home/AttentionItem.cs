namespace Actors.Api.StaffConsole.Home;

/// <summary>A problem on the home page, with its cause and the one action that deals with it.</summary>
/// <param name="IsUrgent">Whether people cannot be served until it is fixed.</param>
public sealed record AttentionItem(string Icon, bool IsUrgent, string Title, string Detail, string Action, string Href);
