using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Describes the problems in a <see cref="ProxyCheck"/>, for the console and the status page.</summary>
internal static class ProxyFindings
{
    public const string Subject = "proxy";

    private const double BytesPerMegabyte = 1 << 20;

    /// <summary>Returns the findings, most severe first.</summary>
    public static IEnumerable<Finding> Describe(ProxyCheck check)
    {
        if (check.AreWebSocketsBlocked)
        {
            yield return Create(
                Error,
                Translatable("WebSockets do not get through the proxy. The console and print terminals need them."),
                Translatable(
                    "Make the proxy use HTTP/1.1 and pass on the Upgrade and Connection headers, for all paths."
                )
            );
        }

        if (check.WrongLinkAddress is { } links)
        {
            yield return Create(
                Error,
                Translatable("Links and QR codes name {wrong} instead of {address}.", links, check.Origin),
                Translatable("Set the public address to {address}. Then send the links again.", check.Origin)
            );
        }

        if (check.WrongHost is { } host)
        {
            yield return Create(
                Error,
                Translatable("The proxy replaces the public host name with {host}.", host),
                Translatable("Make the proxy pass on the browser’s Host header, including the port.")
            );
        }

        if (check.UnknownProxy is { } proxy)
        {
            yield return Create(
                Warning,
                Translatable(
                    "The forwarded headers from {address} are ignored, because it is not a known proxy.",
                    proxy
                ),
                Translatable("If this is your proxy, add {address} to Proxy:Known and restart Actors.", proxy)
            );
        }

        if (check.MissingHeaders is { } headers)
        {
            yield return Create(
                Warning,
                Translatable("Forwarded headers are missing: {headers}.", headers),
                Translatable(
                    "Make the proxy send them, and list its address in Proxy:Known. "
                        + "Actors needs them to tell visitors apart and to recognise HTTPS."
                )
            );
        }

        if (check.RefusedUploadBytes is { } bytes)
        {
            var megabytes = Math.Ceiling(bytes / BytesPerMegabyte);
            yield return Create(
                Warning,
                Translatable("The proxy’s body limit is too small: it refused a test upload of {size} MB.", megabytes),
                Translatable(
                    "Raise the limit for all paths (client_max_body_size in nginx). "
                        + "Then reload the status page to test it again."
                )
            );
        }

        Finding Create(FindingLevel level, LocalizableText message, LocalizableText remedy) =>
            Findings.Create(Subject, level, message, remedy, check.Origin is "" ? null : check.Origin);
    }
}
