namespace Actors.Api.Tallying.Common;

/// <summary>Decides who may issue, top up and renew tickets.</summary>
internal static class PassAccess
{
    /// <summary>The desk role is limited to passes, so that a volunteer at a concert cannot issue tickets.</summary>
    public static Needs GetIssuingNeeds(TicketType? type) =>
        type is { IsPass: true } ? Needs.Write | Needs.OrDesk : Needs.Write;
}
