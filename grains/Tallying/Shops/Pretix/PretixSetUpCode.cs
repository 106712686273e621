namespace Actors.Tallying;

/// <summary>What pretix shows for a new device: its own URL, and a token that works once.</summary>
internal sealed record PretixSetUpCode(string Url, string Token, int HandshakeVersion = 1)
{
    /// <summary>Reads the JSON of the QR code, or the URL followed by the token. Returns null for other text.</summary>
    public static PretixSetUpCode? Parse(string text)
    {
        var code = PretixJson.Read<PretixSetUpCode>(text);
        if (code is null && text.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries) is [var url, var token])
        {
            code = new(url, token);
        }

        if (
            code is not { HandshakeVersion: 1 }
            || !IsToken(code.Token)
            || !Uri.TryCreate(code.Url, UriKind.Absolute, out var address)
        )
        {
            return null;
        }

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
}
