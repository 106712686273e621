namespace Actors.Api.Printing;

/// <summary>
/// Finds a member by surname and number, with a rate limit on failed lookups. Member numbers are sequential and easy to
/// guess, so all routes share this one limit. It applies to each surname, because a whole campus can share an address.
/// </summary>
internal sealed class MemberLookup(
    MemberDirectory members,
    GuessLimiter limiter,
    IOptions<PrintingOptions> options,
    PublicOptions organisation,
    TimeProvider time
)
{
    /// <summary>Returns the member, if any, or the time that a rate-limited caller must wait.</summary>
    /// <remarks>A member is found after the last day too, and can still delete files and ask for refunds.</remarks>
    public Task<GuessResult<ListedMember?>> FindAsync(HttpContext http, string surname, string number)
    {
        var target = MemberRules.GetGuessKey(surname);
        surname = NameKey.From(MemberRules.Normalize(surname));
        number = MemberRules.Normalize(number);
        var client = limiter.GetRequester(http, PrintGuesses.Members);
        return limiter.EvaluateAsync(
            PrintGuesses.Members,
            client.ForSharedNetwork().WithSubjectLimit(target, client.MaxFailedAttempts),
            target,
            () => members.FindAsync(surname, number, options.Value.AllowStudentNumber, http.RequestAborted).AsTask(),
            static member => member is null,
            http.RequestAborted
        );
    }

    /// <summary>Returns why the result of a lookup may not send documents, or null if it may.</summary>
    public Problem? FindRefusal(ListedMember? member)
    {
        if (member is null)
        {
            return PrintProblems.NotAMember;
        }

        return member.HasEnded(time.GetUtcNow(), organisation.Zone) ? PrintProblems.MembershipEnded : null;
    }
}
