using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using Actors.Api.Formats;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the parsers for sync request bodies, cursors and times.</summary>
[SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
public sealed class SyncBodyTests
{
    private const string ValidBody = """
        {"events":[{"certificate":"00112233-4455-6677-8899-aabbccddeeff","event":"ffeeddccbbaa99887766554433221100","timestamp":1706137620.5,"type":"seen",
        "answer":"admitted","zone":"vip","override":["full"]},
        {"certificate_uuid":"00112233-4455-6677-8899-aabbccddeeff","event_uuid":"ffeeddcc-bbaa-9988-7766-554433221101","sent":0,"timestamp":1e9}],
        "since":"p9zxyw1a","now":1706137621.25,"limit":100,"more":true}
        """;

    [Fact]
    public void TryParse_OurAndPasserellesFieldNames_AreRead()
    {
        Assert.True(SyncRequestParser.TryParse(ToSequence(Encoding.UTF8.GetBytes(ValidBody)), out var request, out _));
        Assert.Equal(
            [1706137620.5m, 1_000_000_000m],
            request.Scans.Select(scan => Times.ToUnixSeconds(scan.ReaderTime))
        );
        Assert.Equal((100, true), (request.PageSize, request.HasMoreScans));
        Assert.Same(Protocol1Dialect.Instance, request.Dialect);
        Assert.Equal(1706137621.25m, Times.ToUnixSeconds(request.ReaderNow!.Value));
    }

    [Theory]
    [InlineData("\"type\":\"seen\"", "\"\"", TallyEventType.Seen, null)]
    [InlineData("\"type\":\"seen\"", "0", TallyEventType.Seen, ScanAnswer.Admitted)]
    [InlineData("\"type\":\"exit\"", "0", TallyEventType.Exit, ScanAnswer.Left)]
    [InlineData("\"answer\":\"ask\"", "0", TallyEventType.Seen, ScanAnswer.Ask)]
    [InlineData("\"answer\":\"wrong-type\"", "\"\"", TallyEventType.Refused, ScanAnswer.WrongType)]
    [InlineData("\"answer\":\"unconfirmed\"", "\"\"", TallyEventType.Refused, ScanAnswer.Unconfirmed)]
    [InlineData("\"type\":\"refused\",\"answer\":\"full\"", "\"\"", TallyEventType.Refused, ScanAnswer.Full)]
    [InlineData("\"type\":\"refused\",\"reason\":\"duplicate\"", "0", TallyEventType.Refused, ScanAnswer.Duplicate)]
    public void TryParse_Event_HasTheAnswerThatTheDoorGave(
        string members,
        string cursor,
        TallyEventType type,
        ScanAnswer? answer
    )
    {
        Assert.True(SyncRequestParser.TryParse(CreateBody(members, cursor), out var request, out _));

        var scan = Assert.Single(request.Scans);
        Assert.Equal((type, answer), (scan.Type, scan.Answer));
    }

    [Theory]
    [InlineData("\"answer\":\"left\"", "answer")]
    [InlineData("\"answer\":1", "answer")]
    [InlineData("\"type\":\"exit\",\"answer\":\"admitted\"", "answer")]
    [InlineData("\"type\":\"refused\",\"answer\":\"ask\"", "answer")]
    [InlineData("\"type\":\"refused\",\"reason\":\"admitted\"", "reason")]
    [InlineData("\"zone\":\"VIP lounge\"", "zone")]
    [InlineData("\"override\":\"full\"", "override")]
    [InlineData("\"override\":[\"forged\"]", "override")]
    public void TryParse_InvalidAnswerZoneOrOverride_NamesTheProperty(string members, string property)
    {
        Assert.False(SyncRequestParser.TryParse(CreateBody(members, "null"), out _, out var error));
        Assert.Contains($"'{property}'", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{}", 1, false)]
    [InlineData("""{"protocol":3}""", 2, false)]
    [InlineData("""{"timestamp":0}""", 1, true)]
    [InlineData("""{"protocol":2,"since":0}""", 2, true)]
    public void TryParse_CursorAndProtocol_ChooseTheDialect(string body, int protocol, bool isPasserelle)
    {
        Assert.True(SyncRequestParser.TryParse(ToSequence(Encoding.UTF8.GetBytes(body)), out var request, out _));
        Assert.Equal((protocol, isPasserelle), (request.Dialect.Protocol, request.Dialect is PasserelleDialect));
    }

    [Theory]
    [InlineData("{}", 0)]
    [InlineData("""{"protocol":2}""", 1)]
    [InlineData("""{"protocol":2,"since":"pz"}""", 35)]
    public void ToEventQuery_WithoutACursor_ReadsTheWholeLogOnlyForProtocol2(string body, long after)
    {
        Assert.True(SyncRequestParser.TryParse(ToSequence(Encoding.UTF8.GetBytes(body)), out var request, out _));
        Assert.Equal(after, request.ToEventQuery()!.After);
    }

    [Fact]
    public void TryParse_FuzzedBodies_ReturnsARequestOrAnError()
    {
        var random = new Random(4);
        var good = Encoding.UTF8.GetBytes(ValidBody);
        var read = 0;
        for (var i = 0; i < 10_000; i++)
        {
            var body = CorruptRandomly(random, good);
            if (SyncRequestParser.TryParse(ToSequence(body), out var request, out var error))
            {
                read++;
                Assert.InRange(request.PageSize, 1, SyncRequest.MaxPageSize);
                Assert.True(request.AfterPosition >= 0);
            }
            else
            {
                Assert.NotEmpty(error);
            }
        }

        Assert.InRange(read, 1, 9_999);
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("0", 0)]
    [InlineData("-5", 0)]
    [InlineData("1706137620.123456", 1706137620123456)]
    [InlineData("1.7e9", 1700000000000000)]
    [InlineData("1e300", long.MaxValue)]
    [InlineData("p0", 0)]
    [InlineData("pZ", 35)]
    public void TryParse_OpaqueAndNumericCursors_AreRead(string text, long position)
    {
        Assert.True(Cursors.TryParse(text, out var read));
        Assert.Equal(position, read);
    }

    [Theory]
    [InlineData("p")]
    [InlineData("p!")]
    [InlineData("q12")]
    [InlineData("p0000000000000")]
    [InlineData("NaN")]
    [InlineData("Infinity")]
    [InlineData("1,5")]
    [InlineData(" 1")]
    public void TryParse_InvalidCursors_AreRejected(string text) => Assert.False(Cursors.TryParse(text, out _));

    [Fact]
    public void Cursor_ForAnyLogPosition_RoundTrips()
    {
        var random = new Random(5);
        for (var i = 0; i < 10_000; i++)
        {
            var position = random.NextInt64(1L << random.Next(1, 60));
            Assert.True(Cursors.TryParse(Cursors.Format(position), out var read));
            Assert.Equal(position, read);
            Assert.True(Cursors.TryParseSeconds(Cursors.FormatSeconds(position), out read));
            Assert.Equal(position, read);
        }
    }

    [Theory]
    [InlineData("2024-01-25", "2024-01-24T23:00:00Z")]
    [InlineData("2024-01-25T10:00", "2024-01-25T09:00:00Z")]
    [InlineData("2024-07-25T10:00:00.123456789", "2024-07-25T08:00:00Z")]
    [InlineData("2024-03-31T02:30", "2024-03-31T01:30:00Z")]
    [InlineData("2024-10-27T02:30", "2024-10-27T01:30:00Z")]
    [InlineData("2024-01-25 10:00:00+03", "2024-01-25T07:00:00Z")]
    [InlineData("2024-01-25t10:00:00,5+0530", "2024-01-25T04:30:00Z")]
    [InlineData("20240125T100000Z", "2024-01-25T10:00:00Z")]
    [InlineData("2024-03-31T24:00", "2024-03-31T22:00:00Z")]
    [InlineData("2024-12-31 24:00:00.000+02:00", "2024-12-31T22:00:00Z")]
    [InlineData("20240228T240000Z", "2024-02-29T00:00:00Z")]
    [InlineData("9999-12-31T24:00Z", "9999-12-31T23:59:59Z")]
    [InlineData("2024-01-25T10:24:00Z", "2024-01-25T10:24:00Z")]
    [InlineData("0001-01-01T00:00:00", null)]
    [InlineData("2024-01-25T10:00:00+01:00", "2024-01-25T09:00:00Z")]
    [InlineData("2024-01-25 10:00:00.123456Z", "2024-01-25T10:00:00Z")]
    [InlineData("", null)]
    [InlineData(null, null)]
    public void TryParse_Iso8601_IsRead(string? text, string? expected)
    {
        Assert.True(Times.TryParse(text, new PublicOptions().Zone, out var time));
        Assert.Equal(expected, Times.Format(time));
    }

    [Theory]
    [InlineData("25/01/2024")]
    [InlineData("2024-13-01")]
    [InlineData("2024-01-25T25:00:00Z")]
    [InlineData("2024-01-25T24:00:01Z")]
    [InlineData("1969-12-31")]
    [InlineData("now")]
    public void TryParse_InvalidTimes_AreRejected(string text) =>
        Assert.False(Times.TryParse(text, TimeZoneInfo.Utc, out _));

    [Theory]
    [InlineData("24:00", "00:00")]
    [InlineData("24h", "00:00")]
    [InlineData("9h24", "09:24")]
    [InlineData("19 h 30", "19:30")]
    [InlineData("4.30", "04:30")]
    [InlineData("2pm", "14:00")]
    [InlineData("4.30 PM", "16:30")]
    [InlineData("12am", "00:00")]
    [InlineData("4.3", null)]
    [InlineData("24:30", null)]
    public void TryParseTimeOfDay_UpToTheEndOfTheDay_IsRead(string text, string? expected) =>
        Assert.Equal(expected, Times.TryParseTimeOfDay(text, out var time) ? $"{time:HH:mm}" : null);

    private static ReadOnlySequence<byte> CreateBody(string eventMembers, string cursor)
    {
        var id = Guid.NewGuid();
        var scan = $"\"certificate\":\"{id}\",\"event\":\"{id}\",\"timestamp\":1,{eventMembers}";
        return ToSequence(Encoding.UTF8.GetBytes($$"""{"since":{{cursor}},"events":[{ {{scan}} }]}"""));
    }

    private static byte[] CorruptRandomly(Random random, byte[] good)
    {
        const string Pieces = "{}[]\":,\\0123456789.eE+-unltrfasd \u00e9\ud83d\ude00\0";
        var pieces = Encoding.UTF8.GetBytes(Pieces);
        var body = good.ToList();
        for (var changes = random.Next(1, 6); changes > 0 && body.Count > 0; changes--)
        {
            var at = random.Next(body.Count);
            switch (random.Next(6))
            {
                case 0:
                    body.RemoveRange(at, random.Next(1, Math.Min(20, body.Count - at) + 1));
                    break;
                case 1:
                    body.Insert(at, pieces[random.Next(pieces.Length)]);
                    break;
                case 2:
                    body[at] ^= (byte)(1 << random.Next(8));
                    break;
                case 3:
                    body.InsertRange(at, good.Skip(random.Next(good.Length)).Take(30));
                    break;
                default:
                    body[at] = pieces[random.Next(pieces.Length)];
                    break;
            }
        }

        return [.. body];
    }

    private static ReadOnlySequence<byte> ToSequence(byte[] bytes) => new(bytes);
}
