namespace Actors.SystemTests.Cli;

/// <summary>Tests the built program's commands that do not start a server.</summary>
public sealed class ToolCommandTests : IDisposable
{
    private readonly CommandLine _program = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _program.Dispose();

    [Theory]
    [InlineData("backup night.backup")]
    [InlineData("erasures list.json")]
    [InlineData("record-backup")]
    [InlineData("token list")]
    [InlineData("token revoke 1")]
    public async Task Command_WithoutADatabase_FailsAndCreatesNothing(string command)
    {
        var (code, _, errors) = await _program.RunAsync(command.Split(' '));

        Assert.Equal(1, code);
        Assert.Contains("There is no database in", errors, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_program.Folder));
    }

    [Fact]
    public async Task TokenCreate_WithoutADatabase_WarnsThatItCreatesOne()
    {
        string[] create = ["token", "create", "--name", "gate", "--scope", "admin"];

        var first = await _program.RunAsync(create);
        var second = await _program.RunAsync(create);

        Assert.Equal(0, first.Code);
        Assert.Contains("Creating a new database in", first.Errors, StringComparison.Ordinal);
        Assert.Equal((0, ""), (second.Code, second.Errors));
    }

    [Fact]
    public async Task TokenCreate_WithARunningApi_CreatesATokenThatTheApiAccepts()
    {
        var running = await SharedApi.GetAsync();
        var (code, output, errors) = await _program.RunAsync([
            "token",
            "create",
            "--name",
            "lost",
            "--scope",
            "admin",
            "--Data:Path",
            running.DataPath,
        ]);
        Assert.True(code == 0, errors);

        using var client = running.CreateClient(admin: false);
        client.DefaultRequestHeaders.Add("Authorization", $"Bearer {output.Trim()}");
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/api/tokens".ToUri(), Cancellation)).StatusCode);
    }

    [Fact]
    public async Task TokenList_WithAnExpiringToken_ShowsExpiryAndCreator()
    {
        await _program.RunAsync([
            "token",
            "create",
            "--name",
            "gate",
            "--scope",
            "admin",
            "--expires",
            "2999-01-01T12:00",
        ]);

        var (_, list, _) = await _program.RunAsync(["token", "list"]);

        var expected = $"expires 2999-01-01T11:00:00Z  created by {Environment.UserName} on the command line";
        Assert.Contains(expected, list, StringComparison.Ordinal);
    }

    [Fact]
    public async Task TokenCreate_WithOrig_CreatesASigningKeyAndWarnsThatItIsUnencrypted()
    {
        string[] create = ["token", "create", "--name", "Publik", "--scope", "push.send", "--orig"];

        var (refusedCode, _, refusal) = await _program.RunAsync([.. create, "https://forms.example.org/"]);
        var (code, output, errors) = await _program.RunAsync([.. create, "Forms.example.org"]);

        Assert.NotEqual(0, refusedCode);
        Assert.Contains("Enter only the host name", refusal, StringComparison.Ordinal);
        Assert.True(code == 0, errors);
        Assert.StartsWith("act_", output, StringComparison.Ordinal);
        Assert.Contains("Set Secrets:Key", errors, StringComparison.Ordinal);
        var (_, list, _) = await _program.RunAsync(["token", "list"]);
        Assert.Contains("signs for forms.example.org", list, StringComparison.Ordinal);
    }

    [Fact]
    public async Task TokenCommands_WithoutServer_CreateListAndRevoke()
    {
        var (_, created, _) = await _program.RunAsync([
            "token",
            "create",
            "--name",
            "gate",
            "--scope",
            "tally.read",
            "tally.write",
        ]);
        Assert.StartsWith("act_", created, StringComparison.Ordinal);
        var (_, list, _) = await _program.RunAsync(["token", "list"]);
        Assert.Contains("gate  tally.read tally.write", list, StringComparison.Ordinal);
        Assert.DoesNotContain(created.Trim(), list, StringComparison.Ordinal);

        Assert.Equal(0, (await _program.RunAsync(["token", "revoke", list.Split(' ')[0]])).Code);
        Assert.Equal(1, (await _program.RunAsync(["token", "revoke", list.Split(' ')[0]])).Code);
        var (code, remaining, _) = await _program.RunAsync(["token", "list"]);
        Assert.Equal((0, ""), (code, remaining));
    }

    [Fact]
    public async Task Restore_WithEncryptedSecrets_ExitsWithCode0()
    {
        const string Key = "--Secrets:Key=six words that nobody will guess";
        await using var api = await ApiServer.StartAsync(Key);
        await _program.RunAsync(["backup", "night.backup", "--Data:Path", api.DataPath, Key]);

        var (code, _, errors) = await _program.RunAsync(["restore", "night.backup", Key]);

        Assert.Equal((0, ""), (code, errors));
    }

    [Fact]
    public async Task Restore_UnencryptedBackupWithAPassphraseSet_NeedsAnExplicitOption()
    {
        await _program.RunAsync(["token", "create", "--name", "planted", "--scope", "admin", "--Data:Path", "other"]);
        var (_, made, _) = await _program.RunAsync(["backup", "plain.backup", "--Data:Path", "other"]);
        Assert.Contains("Set Secrets:Key", made, StringComparison.Ordinal);
        string[] restore = ["restore", "plain.backup", "--replace", "--Backup:Passphrase", "correct horse battery"];

        var (code, _, errors) = await _program.RunAsync(restore);

        Assert.NotEqual(0, code);
        Assert.Contains("--allow-unencrypted", errors, StringComparison.Ordinal);
        var left = Directory.GetFileSystemEntries(Path.Combine(_program.Folder, "data"));
        Assert.All(left, path => Assert.EndsWith(".lock", path, StringComparison.Ordinal));
        Assert.Equal(0, (await _program.RunAsync([.. restore, "--allow-unencrypted"])).Code);
    }

    [Fact]
    public async Task Restore_WithAListOfErasures_ReportsHowManyAreAppliedAgain()
    {
        await File.WriteAllTextAsync(
            Path.Combine(_program.Folder, "list.json"),
            $$"""
            {"erasures": [{"kind": "dossier", "fingerprint": "{{new string('a', 64)}}", "requestedAt": "2026-01-01"}]}
            """,
            Cancellation
        );
        TestStorage.CopyEmptyDatabase(Path.Combine(_program.Folder, "other"));
        var (_, listed, _) = await _program.RunAsync(["erasures", "list.json", "--Data:Path", "other"]);
        await _program.RunAsync(["backup", "plain.backup", "--Data:Path", "other"]);

        var (code, output, errors) = await _program.RunAsync(["restore", "plain.backup", "--erasures", "list.json"]);

        Assert.True(code == 0, errors);
        Assert.Contains("Erasures in the list: 1.", listed, StringComparison.Ordinal);
        Assert.Contains("applied again before Actors serves: 1 ", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task CheckStatus_WithOneFailingBbbServer_NamesItAndExitsWithCode1()
    {
        await using var bbb = await BbbDouble.StartAsync();
        string[] good =
        [
            "--Bbb:Servers:visio:Url",
            $"{bbb.Address}",
            "--Bbb:Servers:visio:Secret",
            bbb.Secret,
            "--Bbb:Timeout",
            "00:00:30",
        ];

        var (code, output, _) = await _program.RunAsync(["check-status", .. good]);
        Assert.Equal(0, code);
        Assert.Contains("visio  good", output, StringComparison.Ordinal);
        Assert.Contains("BigBlueButton 3.0.4", output, StringComparison.Ordinal);

        (code, output, _) = await _program.RunAsync([
            "check-status",
            .. good,
            "--Bbb:Servers:other:Url",
            $"{bbb.Address}",
            "--Bbb:Servers:other:Secret",
            "wrong",
        ]);
        Assert.Equal(1, code);
        Assert.Contains("other  BAD", output, StringComparison.Ordinal);
        Assert.Contains("bbb-conf --secret", output, StringComparison.Ordinal);

        (code, _, var errors) = await _program.RunAsync(["check-status"]);
        Assert.Equal(1, code);
        Assert.Contains("No BigBlueButton server is configured", errors, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_program.Folder));
    }

    [Fact]
    public async Task VapidCommand_PrintsAKeyPairThatTheApiAcceptsAsSettings()
    {
        var (code, output, errors) = await _program.RunAsync(["vapid"]);
        var (_, another, _) = await _program.RunAsync(["vapid"]);

        Assert.Equal(0, code);
        Assert.Contains("all users must subscribe again", errors, StringComparison.Ordinal);
        Assert.NotEqual(output, another);
        var lines = output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Equal(["Push:PublicKey", "Push:PrivateKey"], lines.Select(line => line.Split('=')[0]));
        await using var api = await ApiServer.StartAsync([.. lines.Select(line => $"--{line}")]);
        using var client = api.CreateClient(admin: false);
        Assert.Contains(
            lines[0].Split('=')[1],
            await client.GetStringAsync("/push/public-key".ToUri(), Cancellation),
            StringComparison.Ordinal
        );
    }
}
