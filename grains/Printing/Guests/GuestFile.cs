namespace Actors.Printing;

/// <summary>Where a guest's file came from.</summary>
/// <param name="Device">A hash of the guest's key.</param>
/// <param name="Address">The IPv4 address or IPv6 network from which the file was registered.</param>
/// <param name="Until">
/// The end of the day on which the file expires. The address is not kept for a job that is still open then, so its
/// sheets count only towards the limit for all guests.
/// </param>
public sealed record GuestFile(Guid File, string Pin, string Device, string Address, DateTimeOffset Until);
