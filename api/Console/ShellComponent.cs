namespace Actors.Api.StaffConsole;

/// <summary>A layout component. It stays in the user's language even if the page falls back to English.</summary>
public abstract class ShellComponent : ConsoleComponent
{
    protected override string L(string english, string french, string? russian = null) =>
        ConsoleState.SelectText(State.Language, english, french, russian);
}
