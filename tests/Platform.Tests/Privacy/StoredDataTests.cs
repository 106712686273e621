namespace Actors.Platform.Tests.Privacy;

/// <summary>Checks that the search for markers is not blind to an encoding that the storage uses.</summary>
public sealed class StoredDataTests
{
    private const string Marker = "zqvlovelaceada";

    [Theory]
    [InlineData("")]
    [InlineData("a")]
    [InlineData("ab")]
    public void Find_MarkerAtAnyOffset_IsFoundInEveryEncoding(string before)
    {
        var text = $"{before}{Marker.ToUpperInvariant()}, 1815";
        var bytes = Encoding.UTF8.GetBytes(text);
        var json = JsonSerializer.SerializeToUtf8Bytes(bytes);
        var data = new StoredData();
        data.Add("text", text);
        data.Add("UTF-16", Encoding.Latin1.GetString(Encoding.Unicode.GetBytes(text)));
        data.Add("QR code", JsonSerializer.Serialize(Base45.Encode(bytes)));
        data.Add("Base64 in a dump", Convert.ToHexStringLower(json));
        data.Add("another person", "zqvhoppergrace");

        Assert.Equal(["text", "UTF-16", "QR code", "Base64 in a dump"], data.Find(Marker).Select(hit => hit.Place));
    }
}
