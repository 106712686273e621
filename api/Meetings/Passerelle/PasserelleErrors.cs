namespace Actors.Api.Meetings;

/// <summary>
/// Adapts errors for the <c>/bbb</c> endpoints. Their clients retry after any HTTP error status, so errors that a retry
/// cannot fix are sent with HTTP 200 (docs/reference/meetings.md). Unknown resources still return 404.
/// </summary>
internal static class PasserelleErrors
{
    /// <summary>The protocol's wording of the messages that name a property.</summary>
    private static readonly Dictionary<string, string> s_wordings = new(StringComparer.Ordinal)
    {
        [MeetingProblems.PeriodIsReversed.English] = "not_after is before not_before.",
        [MeetingProblems.ClosesTooEarly.English] =
            "The links would expire before the meeting starts. Send a later not_after.",
        [MeetingProblems.OpensTooLate.English] =
            "The links would not work until the meeting is over. Send an earlier not_before.",
        [MeetingProblems.IdempotentIdInUse.Title.English] =
            "This idempotent_id belongs to a meeting with different content, or to one that was erased. "
            + "Use a new id, or reschedule the meeting.",
    };

    /// <summary>An endpoint filter that adapts the errors that a handler throws.</summary>
    public static async ValueTask<object?> AdaptAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        try
        {
            return await next(context);
        }
        catch (ProblemException exception) when (IsPermanent(exception.Problem))
        {
            var text = s_wordings.TryGetValue(exception.Text.English, out var wording)
                ? Verbatim(wording)
                : exception.Text;
            throw new ProblemException(ToPermanentError(exception.Problem), text);
        }
    }

    /// <summary>Returns a problem in the form that tells a client not to retry.</summary>
    public static Problem ToPermanentError(Problem problem)
    {
        // The protocol has one error class for malformed and invalid requests.
        var code = problem.Status is StatusCodes.Status400BadRequest ? Problem.Invalid.Code : problem.Code;
        return new(code, StatusCodes.Status200OK, problem.Title);
    }

    private static bool IsPermanent(Problem problem) =>
        problem.Status
            is StatusCodes.Status400BadRequest
                or StatusCodes.Status409Conflict
                or StatusCodes.Status422UnprocessableEntity;
}
