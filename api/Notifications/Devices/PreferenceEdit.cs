namespace Actors.Api.Notifications;

/// <summary>A submitted form of preferences. Only the differences between its two states are saved.</summary>
/// <param name="Shown">The preferences with which the form was filled.</param>
/// <param name="Entered">The preferences that it showed when it was submitted.</param>
public sealed record PreferenceEdit(
    [property: Required] PreferenceChange Shown,
    [property: Required] PreferenceChange Entered
);
