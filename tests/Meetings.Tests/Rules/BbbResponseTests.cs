namespace Actors.Meetings.Tests.Rules;

public sealed class BbbResponseTests
{
    private const int FuzzRuns = 5_000;

    private const string CreateResponseXml = """
        <response>
          <returncode>SUCCESS</returncode>
          <meetingID>Test</meetingID>
          <internalMeetingID>640ab2bae07bedc4c163f679a746f7ab7fb5d1fa-1531155809613</internalMeetingID>
          <attendeePW>ap</attendeePW>
          <createTime>1531155809613</createTime>
          <dialNumber></dialNumber>
          <messageKey>duplicateWarning</messageKey>
          <message>This conference was already in existence &amp; may be in progress.</message>
        </response>
        """;

    private const string GetMeetingsResponseXml = """
        <response>
          <returncode>SUCCESS</returncode>
          <meetings>
            <meeting>
              <meetingName>Demo Meeting</meetingName>
              <meetingID>Demo Meeting</meetingID>
              <running>true</running>
              <participantCount>2</participantCount>
              <moderatorCount>1</moderatorCount>
              <attendees>
                <attendee><userID>amslzbgzzddp</userID><fullName>Ernie Abernathy</fullName><meetingID>not this</meetingID></attendee>
              </attendees>
              <metadata/>
              <isBreakout>false</isBreakout>
            </meeting>
            <meeting>
              <meetingID>other</meetingID>
              <running>false</running>
              <participantCount>many</participantCount>
            </meeting>
          </meetings>
        </response>
        """;

    [Fact]
    public void Read_CreateResponse_ReturnsItsValues()
    {
        var response = Read(CreateResponseXml);

        Assert.True(response.IsSuccess);
        Assert.Equal("duplicateWarning", response.MessageKey);
        Assert.Equal("This conference was already in existence & may be in progress.", response.Message);
        Assert.Contains(new MeetingParameter("createTime", "1531155809613"), response.Values);
        Assert.DoesNotContain(response.Values, value => value.Name == "returncode");
    }

    [Fact]
    public void Read_GetMeetingsResponse_IgnoresNestedElements() =>
        Assert.Equal(
            [
                new BbbConferenceInfo("Demo Meeting", Running: true, 2, 1),
                new BbbConferenceInfo("other", Running: false, 0, 0),
            ],
            Read(GetMeetingsResponseXml).Meetings.Select(meeting => meeting with { Attendees = [] })
        );

    [Fact]
    public void Read_GetRecordingsResponse_KeepsOnlyWebAddressesAndDatesUnfinishedRecordings()
    {
        const string xml = """
            <response><returncode>SUCCESS</returncode><recordings>
              <recording>
                <recordID>ab-1000</recordID><meetingID>m</meetingID><published>true</published>
                <startTime>2000</startTime><endTime>9000</endTime>
                <playback>
                  <format><type>video</type><url> https://bbb.example.org/video/ab-1000 </url></format>
                  <format><type>notes</type><url>javascript:alert(1)</url></format>
                </playback>
              </recording>
              <recording><recordID>ab-5000</recordID><state>processing</state><startTime/><playback/></recording>
            </recordings></response>
            """;

        var recordings = Read(xml).Recordings;

        Assert.Equal("https://bbb.example.org/video/ab-1000", Assert.Single(recordings[0].Playbacks).Url.AbsoluteUri);
        Assert.Equal((true, 2_000L), (recordings[0].CanBeDeleted, recordings[0].StartedAt.ToUnixTimeMilliseconds()));
        Assert.Equal((false, 5_000L), (recordings[1].CanBeDeleted, recordings[1].StartedAt.ToUnixTimeMilliseconds()));
    }

    [Theory]
    [InlineData("")]
    [InlineData("<html><body>502 Bad Gateway</body></html>")]
    [InlineData("<response/>")]
    [InlineData("<response><returncode>MAYBE</returncode></response>")]
    [InlineData("<response><returncode>SUCCESS</returncode>")]
    [InlineData(
        """<!DOCTYPE r [<!ENTITY a "aaaa"><!ENTITY b "&a;&a;">]><response><returncode>SUCCESS</returncode><x>&b;</x></response>"""
    )]
    [InlineData("""<!DOCTYPE r SYSTEM "file:///etc/passwd"><response><returncode>SUCCESS</returncode></response>""")]
    public void Read_InvalidResponse_ThrowsIOException(string text) => Assert.Throws<IOException>(() => Read(text));

    [Fact]
    public void Read_DeeplyNestedResponse_IsRejected()
    {
        var opening = string.Concat(Enumerable.Repeat("<x>", 100_000));
        var closing = string.Concat(Enumerable.Repeat("</x>", 100_000));
        Assert.Throws<IOException>(() =>
            Read($"<response><returncode>SUCCESS</returncode>{opening}{closing}</response>")
        );
    }

    /// <summary>Fuzzes the parser with mutated responses. Each must either parse or throw IOException.</summary>
    [Fact]
    public void Read_MutatedResponses_ParseOrThrowIOException()
    {
        var random = new Random(6);
        byte[][] samples = [Encoding.UTF8.GetBytes(CreateResponseXml), Encoding.UTF8.GetBytes(GetMeetingsResponseXml)];
        var read = 0;
        for (var run = 0; run < FuzzRuns; run++)
        {
            var bytes = Mutate(samples[run % samples.Length], random);
            try
            {
                BbbResponse.Read(new MemoryStream(bytes));
                read++;
            }
            catch (IOException)
            {
                // Rejecting a malformed response is expected.
            }
        }

        Assert.InRange(read, 1, FuzzRuns - 1);
    }

    private static byte[] Mutate(byte[] sample, Random random)
    {
        var bytes = sample.ToList();
        for (var change = random.Next(1, 4); change > 0; change--)
        {
            var at = random.Next(bytes.Count);
            switch (random.Next(4))
            {
                case 0:
                    bytes[at] = (byte)random.Next(256);
                    break;
                case 1:
                    bytes.RemoveRange(at, Math.Min(bytes.Count - at - 1, random.Next(40)));
                    break;
                case 2:
                    bytes.InsertRange(at, bytes.GetRange(at, Math.Min(bytes.Count - at, random.Next(40))));
                    break;
                default:
                    bytes.Insert(at, "<>&;/\"!?[]"u8[random.Next(10)]);
                    break;
            }
        }

        return [.. bytes];
    }

    private static BbbResponse Read(string text) => BbbResponse.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)));
}
