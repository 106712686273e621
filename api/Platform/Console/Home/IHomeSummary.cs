namespace Actors.Api.StaffConsole.Home;

/// <summary>What a module has read for one user's home page. Its components find it in <see cref="Today"/>.</summary>
public interface IHomeSummary
{
    /// <summary>Whether the module shows current work. The set-up checklist then moves below the problems.</summary>
    bool HasActivity => false;

    /// <summary>Lists what needs attention.</summary>
    IEnumerable<AttentionItem> ListProblems(ConsoleState state, Func<DateTimeOffset?, string> formatTime) => [];
}
