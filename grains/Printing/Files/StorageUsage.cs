namespace Actors.Printing;

/// <summary>The storage used by one member and by one IP address.</summary>
public sealed record StorageUsage(long MemberFiles, long MemberBytes, long AddressFiles, long AddressBytes);
