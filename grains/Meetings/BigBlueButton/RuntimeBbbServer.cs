namespace Actors.Meetings;

/// <summary>A BigBlueButton server that staff added through the console or API, instead of in the settings.</summary>
/// <param name="Pool">The slug of the pool that it belongs to, or null.</param>
public sealed record RuntimeBbbServer(string Name, string? Pool, BbbServerOptions Settings);
