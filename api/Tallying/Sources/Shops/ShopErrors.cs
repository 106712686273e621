using Actors.Http;

namespace Actors.Api.Tallying.Sources;

/// <summary>Explains what has gone wrong with a shop, an order or a scan, and what to do about it.</summary>
internal static class ShopErrors
{
    public static ShopAdvice Describe(ShopFailure failure) =>
        failure switch
        {
            ShopFailure.Unreachable => new(
                "shop_unreachable",
                Translatable("pretix does not answer."),
                Translatable("Check its address, and that it is running.")
            ),
            ShopFailure.ProxyUnreachable => DescribeNetworkFailure(OutboundFailures.ProxyUnreachable),
            ShopFailure.ProxyAuthentication => DescribeNetworkFailure(OutboundFailures.ProxyAuthentication),
            ShopFailure.ProxyRefused => DescribeNetworkFailure(OutboundFailures.ProxyRefused),
            ShopFailure.Tls => DescribeNetworkFailure(OutboundFailures.Tls),
            ShopFailure.RateLimited => new(
                "shop_rate_limited",
                Translatable("pretix is limiting the number of requests."),
                Translatable("Wait a few minutes.")
            ),
            ShopFailure.Revoked => new(
                "shop_revoked",
                Translatable("pretix no longer accepts this device."),
                Translatable("Create a new device in pretix, and enter its set-up code.")
            ),
            ShopFailure.Forbidden => new(
                "shop_forbidden",
                Translatable("The device may not read this event or its orders."),
                Translatable("In pretix, give it this event and the security profile with full access.")
            ),
            ShopFailure.NotFound => new(
                "shop_list_unknown",
                Translatable("pretix does not have this event or check-in list."),
                Translatable("Choose another event or list.")
            ),
            ShopFailure.InvalidAnswer => new(
                "shop_invalid_answer",
                Translatable("The answer from pretix cannot be read."),
                Translatable("Check its address, and that no sign-in page or redirect is in the way.")
            ),
            ShopFailure.InvalidCode => new(
                "shop_invalid_code",
                Translatable("This is not a complete set-up code."),
                Translatable("Enter both the system URL and the token that pretix shows for the device.")
            ),
            ShopFailure.CodeRefused => new(
                "shop_code_refused",
                Translatable("pretix has refused the set-up code, which works only once."),
                Translatable("Create a new device in pretix, and enter its set-up code.")
            ),
            ShopFailure.AddressRefused => new(
                "shop_address_refused",
                Translatable("Actors may not call this address."),
                Translatable("Use a public HTTPS address, or have the host added to Webhooks:InternalHosts.")
            ),
            ShopFailure.OtherAccount => new(
                "shop_other_account",
                Translatable("This device belongs to another organiser or another pretix."),
                Translatable("Create the device for the connected organiser, or disconnect first.")
            ),
            ShopFailure.NotConnected => new(
                "shop_not_connected",
                Translatable("This event is not connected to pretix."),
                Translatable("Enter a set-up code, and choose a check-in list.")
            ),
            ShopFailure.AlreadyStarted => new(
                "shop_already_connected",
                Translatable("This event already has a check-in list."),
                Translatable("Disconnect it, and wait until that has finished.")
            ),
            ShopFailure.CampaignClosed => new(
                "shop_campaign_closed",
                Translatable("This event no longer accepts tickets."),
                Translatable("Connect pretix to another event.")
            ),
            _ => new(
                "shop_interrupted",
                Translatable("The synchronisation was interrupted in Actors."),
                Translatable("If this lasts, the server’s log has the cause.")
            ),
        };

    public static ShopAdvice Describe(ShopProblemKind kind) =>
        kind switch
        {
            ShopProblemKind.BarcodeTaken => new(
                "shop_barcode_taken",
                Translatable("One of its barcodes belongs to another ticket here."),
                Translatable("Generate a new ticket secret in pretix, and send the ticket again.")
            ),
            ShopProblemKind.EditKept => new(
                "shop_edit_kept",
                Translatable("A detail was changed both here and in pretix. The change made here was kept."),
                Translatable("Edit the attendee if pretix is right.")
            ),
            ShopProblemKind.RefusedHere => new(
                "shop_refused_here",
                Translatable("A ticket is valid in pretix, but revoked or blocked here."),
                Translatable("Cancel it in pretix too, or unblock or replace it here.")
            ),
            _ => new(
                "shop_invalid_order",
                Translatable("The order has a value that cannot be read or stored, such as a very short barcode."),
                Translatable("Correct it in pretix, or add its attendees here.")
            ),
        };

    public static ShopAdvice Describe(ShopScanProblemKind kind) =>
        kind switch
        {
            ShopScanProblemKind.NotAnnulled => new(
                "shop_undo_refused",
                Translatable("The scan was undone here, but pretix did not allow that."),
                Translatable("Delete it from the check-in list in pretix.")
            ),
            ShopScanProblemKind.Refused => new(
                "shop_scan_refused",
                Translatable("pretix has refused the scan, so it counts only here."),
                Translatable("Check in pretix whether the ticket was cancelled.")
            ),
            _ => new(
                "shop_scan_failing",
                Translatable("Sending it has failed several times, and is being retried."),
                Translatable("If this lasts, check the order in pretix.")
            ),
        };

    /// <summary>Returns the failure that needs staff, or null. A rate limit only slows a large event down.</summary>
    public static ShopAdvice? FindFault(ShopStatus status) =>
        status is { Stage: ShopStage.Loading or ShopStage.Live, Failure: { } failure and not ShopFailure.RateLimited }
            ? Describe(failure)
            : null;

    /// <exception cref="ProblemException">There is a failure.</exception>
    public static void ThrowIfFailed(ShopFailure? failure)
    {
        if (failure is not { } known)
        {
            return;
        }

        var (code, message, remedy) = Describe(known);
        var problem = new Problem(code, GetStatusCode(known), message);
        var detail = Translatable("{problem} {remedy}", message, remedy);
        throw problem.Status == StatusCodes.Status400BadRequest
            ? ProblemException.ForField("setUpCode", detail, problem)
            : new ProblemException(problem, detail);
    }

    private static ShopAdvice DescribeNetworkFailure(string code) =>
        new($"shop_{code}", Translatable("pretix does not answer."), OutboundFailures.Describe(code)!);

    private static int GetStatusCode(ShopFailure failure) =>
        failure switch
        {
            ShopFailure.InvalidCode or ShopFailure.CodeRefused => StatusCodes.Status400BadRequest,
            ShopFailure.Unreachable
            or ShopFailure.RateLimited
            or ShopFailure.InvalidAnswer
            or ShopFailure.ProxyUnreachable
            or ShopFailure.ProxyAuthentication
            or ShopFailure.ProxyRefused
            or ShopFailure.Tls => StatusCodes.Status502BadGateway,
            _ => StatusCodes.Status409Conflict,
        };
}
