using System.Runtime.InteropServices;

namespace Actors.Api.Limits;

/// <summary>The result of a rate-limited attempt.</summary>
/// <param name="Wait">How long to wait before a retry if the attempt was rejected; null if it was evaluated.</param>
/// <param name="Problem">
/// The error to report for a rejected attempt, or null to report too many failed attempts.
/// </param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct GuessResult<T>(TimeSpan? Wait, T? Value, Problem? Problem = null);
