namespace Actors.Api.StaffConsole;

/// <summary>
/// The base class of the console's layout components, such as the menu. They use the user's preferred language even if
/// the current page is not available in that language.
/// </summary>
public abstract class ShellComponent : ConsoleComponent
{
    protected override Language Language => State.ShellLanguage;
}
