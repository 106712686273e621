namespace Actors.Api.Printing;

/// <summary>
/// Finds a member by surname and number, with a rate limit on failed lookups. Member numbers are sequential and easy to
/// guess, so all routes share this one limit.
/// </summary>
internal sealed class MemberLookup(MemberDirectory members, GuessLimiter limiter, IOptions<PrintingOptions> options)
{
    private const int MaxSurnameLength = 64;

    /// <summary>Returns the member, if any, or the time that a rate-limited caller must wait.</summary>
    public Task<GuessResult<PrintOwner?>> FindAsync(HttpContext http, string surname, string number)
    {
        // Normalize the surname, so that all its spellings share one rate limit.
        surname = NameKey.From(MemberRules.Normalize(surname));
        number = MemberRules.Normalize(number);
        return limiter.EvaluateAsync(
            PrintGuesses.Members,
            limiter.GetRequester(http, PrintGuesses.Members),
            target: surname.Length > MaxSurnameLength ? surname[..MaxSurnameLength] : surname,
            () => members.FindAsync(surname, number, options.Value.AllowStudentNumber, http.RequestAborted).AsTask(),
            static member => member is null,
            http.RequestAborted
        );
    }
}
