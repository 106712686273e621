using System.Buffers;
using System.IO.Pipelines;

namespace Actors.Api.Cli;

/// <summary>The backup that <c>restore</c> reads, and its passphrase, which the operator is asked for if needed.</summary>
/// <remarks>It reads ahead only as far as the passphrase requires, so a backup of any size can come from a pipe.</remarks>
internal sealed class RestoreInput(Stream source, bool isStandardInput) : IAsyncDisposable
{
    private const int MaxAttempts = 3;
    private const string Prompt = "Passphrase of the backup: ";
    private const string OtherWays =
        "Name the file in a terminal to be asked for its passphrase, or give that in the variable Backup__Passphrase.";

    private readonly PipeReader _reader = PipeReader.Create(source, new(bufferSize: BackupPassphrase.HeadBytes));

    /// <summary>The whole backup.</summary>
    public Stream Content => _reader.AsStream();

    /// <summary>Returns the passphrase with which to restore: the configured one, unless the backup needs another.</summary>
    /// <exception cref="InvalidDataException">The backup is encrypted, and its passphrase was not given.</exception>
    public async Task<string?> FindPassphraseAsync(string? configured)
    {
        var head = await PeekAsync();
        if (!BackupPassphrase.IsMissingOrWrong(head, configured))
        {
            return configured;
        }

        // A script whose configured passphrase is wrong must fail, and not wait for its input.
        if (isStandardInput || (configured is not null && Console.IsInputRedirected))
        {
            var problem = configured is null
                ? "The backup is encrypted."
                : "Backup:Passphrase does not match the passphrase of this backup.";
            throw new InvalidDataException($"{problem} Nothing was restored. {OtherWays}");
        }

        if (configured is not null)
        {
            await Console.Error.WriteLineAsync("This backup has another passphrase than Backup:Passphrase.");
        }

        return await AskAsync(head);
    }

    public ValueTask DisposeAsync() => _reader.CompleteAsync();

    private static async Task<string> AskAsync(byte[] head)
    {
        for (var attempt = 1; ; attempt++)
        {
            var typed = Console.IsInputRedirected ? await ReadPipedLineAsync() : ReadWithoutEcho();
            await Console.Error.WriteLineAsync();
            if (string.IsNullOrEmpty(typed))
            {
                throw new InvalidDataException($"The backup is encrypted. Nothing was restored. {OtherWays}");
            }

            if (!BackupPassphrase.IsMissingOrWrong(head, typed))
            {
                return typed;
            }

            if (Console.IsInputRedirected || attempt == MaxAttempts)
            {
                throw new InvalidDataException("That is not the passphrase of this backup. Nothing was restored.");
            }

            await Console.Error.WriteLineAsync("That is not the passphrase of this backup. Try again.");
        }
    }

    private static async Task<string?> ReadPipedLineAsync()
    {
        await Console.Error.WriteAsync(Prompt);
        using var input = new StreamReader(Console.OpenStandardInput(), Encoding.UTF8);
        return await input.ReadLineAsync(CancellationToken.None);
    }

    private static string ReadWithoutEcho()
    {
        // The first use of the keyboard switches the echo off, which must happen before the prompt invites typing.
        _ = Console.KeyAvailable;
        Console.Error.Write(Prompt);
        var typed = new StringBuilder();
        while (Console.ReadKey(intercept: true) is { Key: not ConsoleKey.Enter } key)
        {
            if (key.Key is ConsoleKey.Backspace)
            {
                typed.Length = Math.Max(0, typed.Length - 1);
            }
            else if (!char.IsControl(key.KeyChar))
            {
                typed.Append(key.KeyChar);
            }
        }

        return typed.ToString();
    }

    private async Task<byte[]> PeekAsync()
    {
        var read = await _reader.ReadAtLeastAsync(BackupPassphrase.HeadBytes, CancellationToken.None);
        var head = read.Buffer.ToArray();
        _reader.AdvanceTo(read.Buffer.Start);
        return head;
    }
}
