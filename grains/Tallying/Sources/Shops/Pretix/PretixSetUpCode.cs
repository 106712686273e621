namespace Actors.Tallying.Sources;

/// <summary>What pretix shows for a new device: its own URL, and a token that works once.</summary>
internal sealed record PretixSetUpCode(string Url, string Token)
{
    /// <summary>Reads the JSON of the QR code, or the URL followed by the token. Returns null for other text.</summary>
    public static PretixSetUpCode? Parse(string text)
    {
        var json = PretixJson.Parse(text);
        var code = json.IsObject ? FromQrCode(json) : FromWords(text);
        if (code is null || !IsToken(code.Token) || !Uri.TryCreate(code.Url, UriKind.Absolute, out var address))
        {
            return null;
        }

        address = RemoveControlPage(address);
        return address is { Scheme: "https" or "http", UserInfo: "", Query: "", Fragment: "" }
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

    /// <summary>Staff often copy the URL from the address bar, which shows a page below <c>/control/</c>.</summary>
    private static Uri RemoveControlPage(Uri address)
    {
        var start = $"{address.AbsolutePath}/".IndexOf("/control/", StringComparison.Ordinal);
        return start >= 0 && address.Scheme is "https" or "http"
            ? new(address.GetLeftPart(UriPartial.Authority) + address.AbsolutePath[..start])
            : address;
    }
}
