namespace Actors.Api.StaffConsole.Home;

/// <summary>A step of the set-up checklist.</summary>
public sealed record SetupStep(
    LocalizableText Title,
    LocalizableText Detail,
    LocalizableText Action,
    string Href,
    bool IsDone
);
