using Actors.Http;

namespace Actors.Meetings.Tests.Rules;

public sealed class BbbAddressTests
{
    [Theory]
    [InlineData("https://bbb.example.org/bigbluebutton/")]
    [InlineData("https://bbb.example.org/bigbluebutton")]
    [InlineData("https://bbb.example.org/bigbluebutton/api")]
    [InlineData("https://bbb.example.org/bigbluebutton/api/")]
    [InlineData("https://bbb.example.org/api")]
    [InlineData("https://bbb.example.org")]
    [InlineData("bbb.example.org")]
    [InlineData(" HTTPS://BBB.example.org/BigBlueButton/API/ ")]
    [InlineData("    URL: https://bbb.example.org/bigbluebutton/")]
    public void UsualSpelling_MeansTheStandardApi(string text) =>
        Assert.Equal("https://bbb.example.org/bigbluebutton/api", BbbAddress.ListApiUrls(BbbAddress.Parse(text)!)[0]);

    [Theory]
    [InlineData("")]
    [InlineData("visio")]
    [InlineData("ftp://bbb.example.org")]
    [InlineData("https://me:secret@bbb.example.org")]
    [InlineData("bbb.example.org/bigbluebutton/api/join?checksum=1")]
    public void Parse_NoServerAddress_ReturnsNull(string text) => Assert.Null(BbbAddress.Parse(text));

    [Theory]
    [InlineData("/bigbluebutton", "/")]
    [InlineData("/bigbluebutton", "/bigbluebutton/api/")]
    [InlineData("", "/")]
    [InlineData("", "/api")]
    [InlineData("/api", "/api/")]
    [InlineData("/Town/bigbluebutton", "/Town/bigbluebutton/")]
    [InlineData("/Town", "/Town/api")]
    public async Task Call_FindsTheApi_AndJoinsGoThereToo(string prefix, string entered)
    {
        await using var bbb = await BbbDouble.StartAsync(prefix);
        var options = Options.Create(new MeetingOptions());
        using var http = new BbbHttp(OutboundConnections.CreateDirect(), options, new FakeTimeProvider());
        var address = new Uri(bbb.Address, entered);

        var (response, _) = await http.CallAsync(address, call: "", TestContext.Current.CancellationToken);

        Assert.True(response.IsSuccess);
        Assert.Equal($"{bbb.Address}api", http.GetApiUrl(address));
    }
}
