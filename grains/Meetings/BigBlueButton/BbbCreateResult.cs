namespace Actors.Meetings;

/// <summary>The result of a <c>create</c> call: either an error or the returned values.</summary>
public sealed record BbbCreateResult(BbbProblem? Problem, ImmutableArray<MeetingParameter> Values);
