namespace Actors.SystemTests.Build;

/// <summary>Tests that the build reports a missing or unsupported Node.js before it downloads anything.</summary>
[Trait("Category", "Gate")]
public sealed class NodeCheckTests : IDisposable
{
    private const string NotInstalled = "exit 127";

    private readonly ProjectFiles _checkout = new();

    public void Dispose() => _checkout.Dispose();

    [Theory]
    [InlineData("node", NotInstalled)]
    [InlineData("npm", NotInstalled)]
    [InlineData("node", "echo v8.17.0")]
    [InlineData("node", "echo v25.9.0")]
    public async Task Run_WithoutASupportedNode_StopsWithOneSentence(string program, string script)
    {
        var (code, output) = await _checkout.RunAsync(
            $"""
            mkdir bin
            printf '#!/bin/sh\necho 10.9.0' >bin/npm
            printf '#!/bin/sh\n{script}' >bin/{program}
            chmod +x bin/*
            PATH=$PWD/bin:$PATH dotnet run --project api
            """,
            TestContext.Current.CancellationToken
        );

        Assert.NotEqual(0, code);
        var error = Assert.Single(output.Split('\n'), line => line.Contains(": error", StringComparison.Ordinal));
        Assert.Contains("install Node.js 26 or newer", error, StringComparison.Ordinal);
        Assert.DoesNotContain("step 2 of 2", output, StringComparison.Ordinal);
    }
}
