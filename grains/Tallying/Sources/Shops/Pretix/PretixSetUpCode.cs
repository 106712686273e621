using Actors.Http;

namespace Actors.Tallying.Sources;

/// <summary>What pretix shows for a new device: its own URL, and a token that works once.</summary>
internal sealed record PretixSetUpCode(string Url, string Token)
{
    /// <summary>Reads the JSON of the QR code, or the URL followed by the token. Returns null for other text.</summary>
    public static PretixSetUpCode? Parse(string text)
    {
        var json = PretixJson.Parse(text);
        var code = json.IsObject ? FromQrCode(json) : FromWords(text);
        if (code is null || !IsToken(code.Token) || TypedAddress.Parse(code.Url) is not { } address)
        {
            return null;
        }

        address = RemovePage(address);
        return address is { UserInfo: "", Query: "", Fragment: "" }
            ? code with
            {
                Url = address.AbsoluteUri.TrimEnd('/'),
            }
            : null;
    }

    public static bool IsToken(string text) =>
        text.Length is > 0 and <= 200 && text.All(character => char.IsBetween(character, '!', '~'));

    /// <summary>Leaves out the token.</summary>
    public override string ToString() => Url;

    private static PretixSetUpCode? FromQrCode(PretixValue json) =>
        json["handshake_version"] is { IsMissing: true } or { Number: 1 }
            ? new(json["url"].Text ?? "", json["token"].Text ?? "")
            : null;

    private static PretixSetUpCode? FromWords(string text) =>
        text.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries) is [var url, var token]
            ? new(url, token)
            : null;

    /// <summary>Staff often copy the URL from the address bar (<c>/control/</c>), or from an API client.</summary>
    private static Uri RemovePage(Uri address)
    {
        var path = $"{address.AbsolutePath}/";
        var control = path.IndexOf("/control/", StringComparison.OrdinalIgnoreCase);
        var start = control >= 0 ? control : path.IndexOf("/api/v1/", StringComparison.OrdinalIgnoreCase);
        return start >= 0 ? new(address.GetLeftPart(UriPartial.Authority) + path[..start]) : address;
    }
}
