using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests the parser for messages from terminals.</summary>
public sealed class TerminalMessageTests
{
    private const int FuzzInputCount = 10_000;
    private static readonly Guid s_jobId = Guid.Parse("0a1b2c3d-0000-4000-8000-00000000000f");

    [Fact]
    public void Parse_KnownMessages_ReturnsTheirFields()
    {
        Assert.Equal(
            new TerminalAbilities(Acknowledges: true, Reports: false),
            Parse("""{"hello":{"ack":true,"more":1}}""")!.Abilities
        );
        Assert.Equal(s_jobId, Parse($$"""{"ack":"{{s_jobId:N}}"}""")!.AcknowledgedId);
        var report = Parse($$"""{"id":"{{s_jobId}}","state":"stopped","sheet":7,"of":12,"reason":"paper-out"}""")!;
        Assert.Equal(
            (s_jobId, new PrintProgress(PrintState.Stopped, 7, 12, "paper-out")),
            (report.ReportedJobId, report.Progress)
        );
        Assert.Equal(
            new PrintProgress(PrintState.Done, null, null, null),
            Parse($$"""{"id":"{{s_jobId}}","state":"done","sheet":-1,"of":null}""")!.Progress
        );
        Assert.Null(Parse($$"""{"id":"{{s_jobId}}","state":"queued"}""")!.ReportedJobId);
        Assert.Null(Parse($$"""{"id":"{{s_jobId}}","state":"done","of":[]}"""));
    }

    [Fact]
    public void Parse_FuzzedInput_NeverThrows()
    {
        string[] seeds =
        [
            """{"hello":{"ack":true,"progress":true}}""",
            $$"""{"ack":"{{s_jobId:N}}"}""",
            $$"""{"id":"{{s_jobId:N}}","state":"printing","sheet":1,"of":2,"reason":"x"}""",
        ];
        var random = new Random(7);
        var read = 0;
        for (var i = 0; i < FuzzInputCount; i++)
        {
            var text = Encoding.UTF8.GetBytes(seeds[i % seeds.Length]);
            for (var change = random.Next(4); change > 0; change--)
            {
                text[random.Next(text.Length)] = (byte)random.Next(256);
            }

            var length = random.Next(2) == 0 ? text.Length : random.Next(text.Length);
            if (TerminalMessage.Parse(text.AsSpan(0, length)) is not null)
            {
                read++;
            }
        }

        Assert.InRange(read, FuzzInputCount / 100, FuzzInputCount);
    }

    private static TerminalMessage? Parse(string text) => TerminalMessage.Parse(Encoding.UTF8.GetBytes(text));
}
