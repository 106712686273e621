namespace Actors.Meetings;

/// <summary>The result of a <c>create</c> call: either an error or the returned values.</summary>
internal sealed record BbbCreateResult(BbbProblem? Problem, ImmutableArray<MeetingParameter> Values);
