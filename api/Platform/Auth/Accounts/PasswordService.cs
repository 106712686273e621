using Microsoft.AspNetCore.Identity;

namespace Actors.Api.Auth;

/// <summary>Hashes and verifies passwords. It uses at most half of the processors, so that scans never wait.</summary>
internal sealed class PasswordService(StaffPasswordStore passwordStore, IPasswordHasher<object> hasher)
{
    private const int MaxQueuedHashes = 64;

    /// <summary>Identity's hasher takes a user, but ignores it.</summary>
    private static readonly object s_anyUser = new();

    private readonly FairQueue _queue = new(Math.Max(1, Environment.ProcessorCount / 2), MaxQueuedHashes);

    /// <summary>Checks a new password against the <see cref="PasswordPolicy"/>, and returns its hash.</summary>
    /// <exception cref="ProblemException">The password is not acceptable, or the process is overloaded.</exception>
    public async Task<string> HashNewAsync(StaffAccount account, string password, CancellationToken cancellationToken)
    {
        PasswordPolicy.EnsureAcceptable(password, account);
        using var lease = await AcquireAsync(QueueCaller.ForAccount(account.Id), cancellationToken);
        return hasher.HashPassword(s_anyUser, password);
    }

    /// <summary>Checks a password, and counts a wrong one towards the account's lockout.</summary>
    /// <param name="isKnownBrowser">Whether to leave the lockout aside. The caller must then limit the guesses.</param>
    /// <returns>False also if the account is null, not active or locked. That takes the same work.</returns>
    /// <exception cref="ProblemException">The process is overloaded.</exception>
    public async Task<bool> VerifyAsync(
        StaffAccount? account,
        string password,
        QueueCaller caller,
        bool isKnownBrowser,
        CancellationToken cancellationToken
    )
    {
        using var lease = await AcquireAsync(caller, cancellationToken);
        if (
            account?.PasswordHash is not { } hash
            || (!isKnownBrowser && !await passwordStore.TryCountAttemptAsync(account.Id, cancellationToken))
        )
        {
            _ = hasher.HashPassword(s_anyUser, password);
            return false;
        }

        if (hasher.VerifyHashedPassword(s_anyUser, hash, password) is PasswordVerificationResult.Failed)
        {
            return false;
        }

        if (!isKnownBrowser)
        {
            await passwordStore.ClearFailuresAsync(account.Id, CancellationToken.None);
        }

        return true;
    }

    private async Task<IDisposable> AcquireAsync(QueueCaller caller, CancellationToken cancellationToken) =>
        await _queue.TryAcquireAsync(caller, cancellationToken) ?? throw new ProblemException(Problem.Busy);
}
