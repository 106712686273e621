namespace Actors.Meetings;

/// <summary>What hosts and webhooks last learned about whether a guest can come.</summary>
/// <param name="Number">Counts the guest's reports, from 1. It is never reused, also not after a move.</param>
/// <param name="LastHost">The highest link number among the hosts who were emailed, or 0.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.decline-report")]
internal sealed record DeclineReport(int Number, bool IsDeclined, DateTimeOffset At, int LastHost);
