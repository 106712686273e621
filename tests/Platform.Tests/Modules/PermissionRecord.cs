namespace Actors.Platform.Tests;

/// <summary>Sorts all properties of a stored record. Each list has names that are separated by spaces.</summary>
/// <param name="Kept">The permissions whose withdrawal survives a restore.</param>
/// <param name="NotKept">The permissions that docs/reference/backups.md tells the operator to withdraw again.</param>
/// <param name="Other">The properties that permit nothing.</param>
public sealed record PermissionRecord(Type Type, string Kept, string NotKept, string Other);
