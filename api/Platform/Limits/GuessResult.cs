using System.Runtime.InteropServices;

namespace Actors.Api.Limits;

/// <summary>
/// The result of a guess: its value if it was evaluated, or a waiting time if the rate limit blocked it.
/// </summary>
/// <param name="RetryAfter">If the rate limit blocked the attempt, how long to wait before a retry. Otherwise null.</param>
/// <param name="Problem">
/// The error to report for a blocked attempt, or null for the usual "too many attempts" error.
/// </param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct GuessResult<T>(TimeSpan? RetryAfter, T? Value, Problem? Problem = null);
