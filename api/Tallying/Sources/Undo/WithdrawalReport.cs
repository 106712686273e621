namespace Actors.Api.Tallying.Sources;

/// <summary>What revoking or deleting many tickets has done, or would do.</summary>
/// <param name="Count">The number of tickets that are revoked or deleted.</param>
/// <param name="Scanned">How many of them have been used at a door. Their scans are kept.</param>
/// <param name="Mailed">How many of them have been emailed. Their attendees are not notified.</param>
/// <param name="Skipped">The others, which are unknown, replaced, erased, or revoked or deleted already.</param>
public sealed record WithdrawalReport(int Count, int Scanned, int Mailed, int Skipped);
