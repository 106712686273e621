namespace Actors.SystemTests.Documents;

/// <summary>Tests that <see cref="Document"/> detects broken commands in a guide.</summary>
public sealed class DocumentTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("false\ntrue")]
    [InlineData("false && true\ntrue")]
    [InlineData("false | cat")]
    [InlineData("echo $(false)")]
    [InlineData("echo $NEVER_SET")]
    [InlineData("echo 'open")]
    [InlineData("true # fails")]
    [InlineData("curl -d x $REFUSING")]
    [InlineData("actors() { return 2; }\nactors --wrong setting")]
    [InlineData("echo one two\n```\n```text\ntwo…one")]
    [InlineData("echo '{\"err\":1}'\n```\n```json\n{\"err\":0}")]
    public async Task Run_BrokenBlock_FailsWithItsFileAndLine(string commands)
    {
        await using var server = await WebhookReceiver.StartAsync();
        server.ResponseStatusCode = 404;
        await File.WriteAllTextAsync(_file, $"# Title\n```sh\n{commands}\n```\n", Cancellation);
        await using var document = new Document(_file) { Variables = { ["REFUSING"] = server.Url } };

        var exception = await Assert.ThrowsAsync<InvalidOperationException>(() => document.RunToEndAsync(Cancellation));

        Assert.StartsWith($"{_file}:2 ", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Run_SectionBySection_KeepsVariablesAndTheBackgroundServer()
    {
        await File.WriteAllTextAsync(
            _file,
            """
            # First
            ```sh
            actors() { sh -c 'trap "echo stopped >end;exit" TERM; echo Actors is at home; while :;do sleep .1;done'; }
            NAME=example
            actors --urls x
            ```
            # Second
            1. In a list:
               ```sh
               cat <<END
               $NAME has 12 rows
               END
               test -e end # fails
               ```
               ```text
               … has 3 rows
               ```
            # Third
            ```sh
            cat \
              end
            ```
            """,
            Cancellation
        );
        await using var document = new Document(_file) { Replacements = { ["example"] = "Ada" } };

        Assert.Equal("Actors is at home", await document.RunUpToSectionAsync("Second", Cancellation));
        Assert.Equal("Ada has 12 rows", await document.RunSectionAsync("Second", Cancellation));
        await document.StopServersAsync(Cancellation);
        Assert.Equal("stopped", await document.RunToEndAsync(Cancellation));
    }
}
