namespace Actors.Api.Auth;

/// <summary>Rate-limits the requests with which people sign in to an account or recover it.</summary>
internal sealed class SignInLimiter(
    GuessLimiter guesses,
    AttemptCounter counter,
    PasswordService passwords,
    LimitsOptions limits
)
{
    /// <summary>How many passkey challenges a client may request for each failed attempt that it is allowed.</summary>
    private const int ChallengesPerAttempt = 10;

    /// <summary>Checks a password unless the client has failed too often, and counts a failure.</summary>
    /// <exception cref="ProblemException">The client is rate-limited.</exception>
    public async Task<bool> CheckPasswordAsync(HttpContext http, StaffAccount? account, string password)
    {
        var requester = guesses.GetRequester(http, GuessKind.Passwords);
        var caller = QueueCaller.ForRequest(http);
        var isKnownBrowser = false;
        if (account is not null && KnownBrowser.IsKnown(http.Request, account))
        {
            // The account's known browsers share a limit and a turn of their own, which strangers cannot use up.
            isKnownBrowser = true;
            caller = QueueCaller.ForAccount(account.Id);
            requester = new Requester($"browser {account.Id}", StaffPasswordStore.MaxFailures, requester.Address);
        }

        var result = await guesses.EvaluateAsync(
            GuessKind.Passwords,
            requester,
            target: null,
            () => passwords.VerifyAsync(account, password, caller, isKnownBrowser, http.RequestAborted),
            isRight => !isRight,
            http.RequestAborted
        );
        if (result.RetryAfter is { } wait)
        {
            throw CreateTooManyAttempts(http, wait);
        }

        return result.Value;
    }

    /// <summary>Counts an invalid link or passkey, and returns the error to throw.</summary>
    public static async Task<ProblemException> CountFailureAsync(HttpContext http, Problem problem) =>
        await http.CountFailedAttemptAsync(GuessKind.AccountCredentials) is { } wait
            ? CreateTooManyAttempts(http, wait)
            : new ProblemException(problem);

    /// <exception cref="ProblemException">The client is rate-limited.</exception>
    public Task CountResetRequestAsync(HttpContext http) => CountRequestAsync(http, "resets", limits.Misses);

    /// <exception cref="ProblemException">The client is rate-limited.</exception>
    public Task CountChallengeAsync(HttpContext http) =>
        CountRequestAsync(http, "challenges", ChallengesPerAttempt * limits.Misses);

    private static ProblemException CreateTooManyAttempts(HttpContext http, TimeSpan wait)
    {
        http.SetRetryAfter(wait);
        return new ProblemException(
            Problem.TooManyAttempts,
            Translatable("Too many attempts came from your network. Try again in a few minutes.")
        );
    }

    /// <summary>Limits anonymous requests that write to the database. They are not audited.</summary>
    private async Task CountRequestAsync(HttpContext http, string kind, int limit)
    {
        var networks = ClientNetworks.List(http.Connection.RemoteIpAddress);
        foreach (var (network, networkLimit) in ClientNetworks.GetLimits(networks, limit))
        {
            var count = await counter.GetCountAsync(kind, network, http.RequestAborted);
            if (count.EstimatedCount >= networkLimit)
            {
                throw CreateTooManyAttempts(http, GuessLimiter.GetRetryAfter(count, networkLimit));
            }
        }

        foreach (var network in networks)
        {
            await counter.AddAsync(kind, network, http.RequestAborted);
        }
    }
}
