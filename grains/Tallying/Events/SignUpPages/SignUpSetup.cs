namespace Actors.Tallying.Events;

/// <summary>The settings, and the start of the event for which their times were chosen.</summary>
internal sealed record SignUpSetup(SignUpSettings Settings, string Site = "", DateTimeOffset? EventStart = null);
