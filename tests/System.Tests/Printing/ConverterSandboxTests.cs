namespace Actors.SystemTests.Printing;

/// <summary>
/// Tests that the sandbox confines a malicious document that has taken over the converter. Covers both modes of
/// convert.sh: <c>--box</c> and <c>--listen</c>.
/// </summary>
public sealed class ConverterSandboxTests : IDisposable
{
    /// <summary>A script that starts up to 300 processes, reports how many started, and leaves them running.</summary>
    private const string StartProcessesScript = """
        perl -e 'for (1..300) { $p = fork // last; $p or sleep(20), exit; $n++ } print "started $n"' >out.pdf
        """;

    private const string CreateUserNamespaceScript =
        "if unshare -U true; then echo nested; else echo denied; fi >out.pdf";

    /// <summary>
    /// A command that sends a conversion request and prints the response. It keeps the connection open, as the API
    /// does.
    /// </summary>
    private const string SendRequestCommand =
        "echo 'pdf 0 fit color' | socat -t 60 - UNIX-CONNECT:socket,shut-none,retry=300,interval=0.1";

    private readonly ScratchFolder _folder = new(Prerequisite.Converter);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("box")]
    [InlineData("box without root")]
    [InlineData("listen")]
    public async Task Conversion_ThatStartsHundredsOfProcesses_IsLimited(string mode)
    {
        var response = await ConvertAsync(mode, StartProcessesScript);

        Assert.InRange(int.Parse(response.Split("started ")[1], CultureInfo.InvariantCulture), 64, 128);
    }

    [Theory]
    [InlineData("box")]
    [InlineData("box without root")]
    [InlineData("listen")]
    public async Task Conversion_ThatCreatesAUserNamespace_IsDenied(string mode) =>
        Assert.Equal("7\ndenied", await ConvertAsync(mode, CreateUserNamespaceScript));

    [Fact]
    public async Task Converter_WhenTheApiDisconnects_StopsTheConversionAndAcceptsTheNextRequest()
    {
        // The first conversion hangs, and the second prints "next". The time limit of convert.sh is longer than this
        // test waits, so only the disconnection can end the first conversion.
        await WriteScriptAsync($"cd {_folder.Folder}; mkdir started && sleep 600; echo next >$work/out.pdf");

        var response = await RunWithListeningConverterAsync(
            $$"""
            { echo 'pdf 0 fit color'; until [ -d started ] || [ $SECONDS -gt 60 ]; do sleep 0.1; done; } |
                socat -u - UNIX-CONNECT:socket,retry=300,interval=0.1
            {{SendRequestCommand}}
            """
        );

        Assert.Equal("5\nnext", response);
    }

    /// <summary>
    /// Returns a command prefix that runs a command under an unused user ID, which has no other processes.
    /// </summary>
    private static string GetRunAsUnusedUserPrefix()
    {
        Prerequisites.Require(Prerequisite.Root);
        var id = Random.Shared.Next(40_000, 60_000);
        return $"setpriv --reuid {id} --regid {id} --clear-groups";
    }

    private async Task<string> ConvertAsync(string mode, string commands)
    {
        await WriteScriptAsync(commands);
        if (mode is "listen")
        {
            return await RunWithListeningConverterAsync(SendRequestCommand);
        }

        var user = mode is "box" ? "" : GetRunAsUnusedUserPrefix();
        return await _folder.RunAsync($"echo 'pdf 0 fit color' | {user} env -i PATH=/usr/bin bash convert.sh --box");
    }

    private Task<string> RunWithListeningConverterAsync(string client) =>
        _folder.RunAsync(
            $$"""
            {{GetRunAsUnusedUserPrefix()}} bash convert.sh --listen $PWD/socket >log 2>&1 &
            listener=$!
            trap 'kill $listener' EXIT
            {{client}}
            """
        );

    /// <summary>
    /// Writes a copy of convert.sh that runs the given commands instead of converting, in a separate work folder.
    /// </summary>
    private async Task WriteScriptAsync(string commands)
    {
        var path = Repository.PathOf("api/Printing/convert.sh");
        var script = (await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken))
            .Replace("""convert "${@:2}" ;;""", $"{commands} ;;", StringComparison.Ordinal)
            .Replace("seconds=45", "seconds=120", StringComparison.Ordinal)
            .Replace("/tmp/actors-convert", $"/tmp/actors-convert-{Guid.NewGuid():N}", StringComparison.Ordinal);
        await _folder.WriteAsync("convert.sh", Encoding.UTF8.GetBytes(script));
        await _folder.RunAsync("chmod a+rwx . && chmod a+r convert.sh");
    }
}
