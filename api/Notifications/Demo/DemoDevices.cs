using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;

namespace Actors.Api.Notifications;

/// <summary>In-memory simulated devices that receive push notifications and display them on a web page.</summary>
internal sealed class DemoDevices(TimeProvider time)
{
    public const string PathPrefix = "/demo/device/";

    private const int MaxDevices = 20;
    private const int MaxNotificationsPerDevice = 30;

    private readonly ConcurrentDictionary<string, List<DemoNotification>> _devices = new(StringComparer.Ordinal);

    /// <summary>Handles a push message as the device's service worker would.</summary>
    public void Receive(string device, ReadOnlyMemory<byte> payload)
    {
        if (_devices.Count >= MaxDevices && !_devices.ContainsKey(device))
        {
            return;
        }

        var json = JsonSerializer.Deserialize<JsonNode>(payload.Span)!;
        var tag = (string)json["tag"]!;
        var shown = _devices.GetOrAdd(device, static _ => []);
        lock (shown)
        {
            // A notification replaces any earlier one with the same tag.
            shown.RemoveAll(notice => notice.Tag == tag);
            if ((bool?)json["remove"] is not true)
            {
                shown.Add(
                    new DemoNotification(
                        tag,
                        (string)json["summary"]!,
                        (string?)json["body"] ?? "",
                        (string?)json["url"],
                        time.GetUtcNow()
                    )
                );
            }

            shown.RemoveRange(0, Math.Max(0, shown.Count - MaxNotificationsPerDevice));
        }
    }

    public IResult RenderDevicePage(HttpContext http, string id)
    {
        var language = http.GetLanguage("notifications");
        var openLabel = WebUtility.HtmlEncode(language.P("verb", "Open"));
        var items = new StringBuilder();
        foreach (var notice in GetNotifications(id))
        {
            var open = notice.Url is null ? "" : $" <a href=\"{WebUtility.HtmlEncode(notice.Url)}\">{openLabel}</a>";
            var summary = WebUtility.HtmlEncode(notice.Summary);
            var body = WebUtility.HtmlEncode(notice.Body);
            items.Append(
                CultureInfo.InvariantCulture,
                $"<li><strong>{summary}</strong> <small>{notice.At:HH:mm:ss} UTC</small>\n{body}{open}</li>"
            );
        }

        var empty = WebUtility.HtmlEncode(
            language.L("No notifications. New ones appear here, and disappear once they are read on another device.")
        );
        return SmallPage.Create(
            http,
            language,
            language.L("Demo device"),
            items.Length == 0 ? $"<p>{empty}</p>" : $"<ul id=\"shown\">{items}</ul>",
            refreshSeconds: 3
        );
    }

    /// <summary>Returns a device's notifications, newest first.</summary>
    private DemoNotification[] GetNotifications(string device)
    {
        if (!_devices.TryGetValue(device, out var shown))
        {
            return [];
        }

        lock (shown)
        {
            return [.. shown.AsEnumerable().Reverse()];
        }
    }

    private sealed record DemoNotification(string Tag, string Summary, string Body, string? Url, DateTimeOffset At);
}
