using System.Formats.Tar;
using System.IO.Compression;
using System.Text.RegularExpressions;
using Org.BouncyCastle.Bcpg;
using Org.BouncyCastle.Bcpg.OpenPgp;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.Utilities.IO;

namespace Actors.Storage;

/// <summary>The first file of a backup, <c>backup.json</c>.</summary>
/// <param name="Files">The SHA-256 of each other file, in hexadecimal, by its path.</param>
internal sealed record BackupManifest(DateTimeOffset MadeAt, Dictionary<string, string> Files);

/// <summary>
/// A backup's file: a data folder as tar.gz; with a passphrase, inside an OpenPGP message (RFC 4880, AES-256). <c>tar</c> and
/// <c>gpg</c> open it without this program.
/// </summary>
internal static partial class BackupArchive
{
    private const string ManifestName = "backup.json";
    private const int GzipFirstByte = 0x1f;
    private const int BufferBytes = 1 << 16;

    /// <summary>The most that RFC 4880, 3.7.1.3 allows: 62 MiB are hashed for each guess of the passphrase.</summary>
    private const int PassphraseRounds = 0xff;

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    [GeneratedRegex(
        @"^(actors\.db|state\.db|(files|https)/[\w-][\w.-]*)\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex KnownPath { get; }

    public static string Hash(string file)
    {
        using var content = File.OpenRead(file);
        return Convert.ToHexStringLower(SHA256.HashData(content));
    }

    /// <summary>Packs the databases, uploads and keys of a folder that nobody else uses.</summary>
    public static void Write(
        string folder,
        DateTimeOffset madeAt,
        Stream output,
        string? passphrase,
        CancellationToken cancellationToken
    )
    {
        var paths = Directory
            .EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(folder, file).Replace('\\', '/'))
            .Where(path => KnownPath.IsMatch(path))
            .Order(StringComparer.Ordinal)
            .ToList();
        var manifest = new BackupManifest(
            madeAt,
            paths.ToDictionary(path => path, path => Hash(Path.Combine(folder, path)), StringComparer.Ordinal)
        );
        OwnerFile.Write(Path.Combine(folder, ManifestName), JsonSerializer.SerializeToUtf8Bytes(manifest, s_json));

        using var encrypted = passphrase is null ? null : Encrypt(output, passphrase);
        using var literal = encrypted is null
            ? null
            : new PgpLiteralDataGenerator().Open(
                encrypted,
                PgpLiteralData.Binary,
                "actors.tar.gz",
                madeAt.UtcDateTime,
                new byte[BufferBytes]
            );
        using var gzip = new GZipStream(literal ?? output, CompressionLevel.Fastest, leaveOpen: true);
        using var tar = new TarWriter(gzip, leaveOpen: true);
        foreach (var path in paths.Prepend(ManifestName))
        {
            cancellationToken.ThrowIfCancellationRequested();
            tar.WriteEntry(Path.Combine(folder, path), path);
        }
    }

    /// <summary>Unpacks into an empty folder, reads each file back and compares it with the manifest.</summary>
    /// <exception cref="InvalidDataException">It is no backup, is damaged, or needs another passphrase.</exception>
    public static BackupManifest Read(
        Stream input,
        string? passphrase,
        bool allowUnencrypted,
        string folder,
        CancellationToken cancellationToken
    )
    {
        const string Damaged = "The file is no backup of Actors, or it is damaged or incomplete. Nothing was restored.";
        using var source = new PushbackStream(new BufferedStream(input, BufferBytes));
        var first = source.ReadByte();
        source.Unread(first < 0 ? throw new InvalidDataException(Damaged) : first);
        if (first == GzipFirstByte && passphrase is not null && !allowUnencrypted)
        {
            // Only the passphrase authenticates a backup: the checksums in the manifest can be recomputed.
            throw new InvalidDataException(
                "Backup:Passphrase is set, but this backup is not encrypted, so it may have been replaced. "
                    + "Nothing was restored. If you trust the file, run restore again with --allow-unencrypted."
            );
        }

        try
        {
            var encrypted = first == GzipFirstByte ? null : FindEncrypted(source);
            var content = encrypted is null ? source : Decrypt(encrypted, passphrase);
            var manifest = Unpack(content, folder, cancellationToken);
            content.CopyTo(Stream.Null);
            return encrypted?.Verify() is not false && IsWhole(folder, manifest)
                ? manifest
                : throw new InvalidDataException("A checksum differs.");
        }
        catch (PgpDataValidationException wrong)
        {
            throw new InvalidDataException(
                passphrase is null
                    ? "The backup is encrypted: set Backup:Passphrase."
                    : "Backup:Passphrase is not the one with which this backup was made.",
                wrong
            );
        }
        catch (Exception failure)
            when (failure
                    is InvalidDataException
                        or EndOfStreamException
                        or PgpException
                        or JsonException
                        or FormatException
                        or OverflowException
                        or NotSupportedException
                        or ArgumentException
                || (
                    failure is IOException
                    && failure.Source?.StartsWith("BouncyCastle", StringComparison.Ordinal) is true
                )
            )
        {
            throw new InvalidDataException(Damaged, failure);
        }
    }

    private static bool IsWhole(string folder, BackupManifest manifest) =>
        manifest.Files.ContainsKey(SqliteDatabase.TablesName)
        && manifest.Files.ContainsKey(SqliteDatabase.StateName)
        && manifest.Files.All(file =>
            KnownPath.IsMatch(file.Key)
            && Path.Combine(folder, file.Key) is var path
            && File.Exists(path)
            && Hash(path) == file.Value
        );

    private static BackupManifest Unpack(Stream content, string folder, CancellationToken cancellationToken)
    {
        using var gzip = new GZipStream(content, CompressionMode.Decompress, leaveOpen: true);
        using var tar = new TarReader(gzip, leaveOpen: true);
        var manifest = (
            tar.GetNextEntry() is { Name: ManifestName, DataStream: { } json }
                ? JsonSerializer.Deserialize<BackupManifest>(json, s_json)
                : null
        ) ?? throw new InvalidDataException("There is no manifest.");
        while (tar.GetNextEntry() is { } entry)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!KnownPath.IsMatch(entry.Name) || !manifest.Files.ContainsKey(entry.Name))
            {
                throw new InvalidDataException("A file does not belong to it.");
            }

            // never a link or a device, whatever the entry says
            var path = Path.Combine(folder, entry.Name);
            OwnerFile.MakeFolder(Path.GetDirectoryName(path)!);
            using (var file = OwnerFile.Open(path, FileShare.None))
            {
                entry.DataStream?.CopyTo(file);
            }

            // an upload is deleted by its age
            File.SetLastWriteTimeUtc(path, entry.ModificationTime.UtcDateTime);
        }

        return manifest;
    }

    private static Stream Encrypt(Stream output, string passphrase)
    {
        var generator = new PgpEncryptedDataGenerator(
            SymmetricKeyAlgorithmTag.Aes256,
            withIntegrityPacket: true,
            new SecureRandom()
        );
        generator.AddMethodUtf8(passphrase.ToCharArray(), HashAlgorithmTag.Sha256, PassphraseRounds);
        return generator.Open(output, new byte[BufferBytes]);
    }

    private static PgpPbeEncryptedData FindEncrypted(Stream source) =>
        new PgpObjectFactory(source).NextPgpObject() is PgpEncryptedDataList { Count: > 0 } list
        && list[0] is PgpPbeEncryptedData data
        && data.IsIntegrityProtected()
            ? data
            : throw new InvalidDataException("It is neither gzip nor encrypted by a passphrase.");

    private static Stream Decrypt(PgpPbeEncryptedData data, string? passphrase) =>
        new PgpObjectFactory(data.GetDataStreamUtf8((passphrase ?? "").ToCharArray())).NextPgpObject()
            is PgpLiteralData literal
            ? literal.GetInputStream()
            : throw new InvalidDataException("The message holds no file.");
}
