using System.Net;

namespace Actors.Tallying.Mail;

/// <summary>What the emails about tickets and those about sign-ups have in common.</summary>
public static class EventMailParts
{
    /// <param name="kind">The words above the event's name, or an empty string.</param>
    /// <param name="facts">The dates and the place. Missing ones are left out.</param>
    public static string RenderBanner(string kind, string eventName, params string?[] facts) =>
        $"""
            <div>{Encode(kind)}</div>
            <h1 style="margin:2px 0 6px;font-size:26px;line-height:1.15;color:#ffffff">{Encode(eventName)}</h1>
            <div>{Encode(string.Join(" · ", facts.Where(fact => !string.IsNullOrEmpty(fact))))}</div>
            """;

    private static string Encode(string text) => WebUtility.HtmlEncode(text);
}
