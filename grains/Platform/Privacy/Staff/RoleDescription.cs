namespace Actors.Privacy;

/// <summary>How exports describe a staff role. API processes register one for each role.</summary>
public sealed record RoleDescription(string Role, LocalizableText Text);
