using System.Formats.Tar;
using System.IO.Compression;
using System.Text.RegularExpressions;
using Org.BouncyCastle.Bcpg;
using Org.BouncyCastle.Bcpg.OpenPgp;
using Org.BouncyCastle.Security;
using Org.BouncyCastle.Utilities.IO;

namespace Actors.Storage;

/// <summary>The contents of <c>backup.json</c>, the first entry of a backup archive.</summary>
/// <param name="Files">Maps the path of every other entry to its SHA-256 hash in hexadecimal.</param>
/// <param name="Format">The release whose format the data has, for people. A restore reads it from the database.</param>
/// <param name="WasInUse">Whether Actors was running, so that the backup is not its last state.</param>
internal sealed record BackupManifest(
    DateTimeOffset MadeAt,
    Dictionary<string, string> Files,
    string? Format = null,
    bool WasInUse = false
);

/// <summary>
/// Reads and writes backup files. A backup is a data folder packed as tar.gz. With a passphrase, it is wrapped in an
/// OpenPGP message (RFC 4880, AES-256). It can be opened with <c>tar</c> and <c>gpg</c> alone.
/// </summary>
internal static partial class BackupArchive
{
    private const string ManifestName = "backup.json";
    private const int GzipFirstByte = 0x1f;
    private const int BufferBytes = 1 << 16;

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    [GeneratedRegex(
        @"^(actors\.db|state\.db|erasures\.json|(files|https)/[\w-][\w.-]*)\z",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex AllowedPathRegex { get; }

    public static string ComputeFileHash(string file)
    {
        using var content = File.OpenRead(file);
        return ComputeHash(content);
    }

    /// <summary>Archives the databases, uploads and keys in a folder. The folder must not be in use.</summary>
    public static void Write(
        string folder,
        DateTimeOffset createdAt,
        Version format,
        bool wasInUse,
        Stream output,
        string? passphrase,
        int keyDerivationCost,
        CancellationToken cancellationToken
    )
    {
        var paths = Directory
            .EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(folder, file).Replace('\\', '/'))
            .Where(path => AllowedPathRegex.IsMatch(path))
            .Order(StringComparer.Ordinal)
            .ToList();
        var manifest = new BackupManifest(
            createdAt,
            paths.ToDictionary(
                path => path,
                path => ComputeFileHash(Path.Combine(folder, path)),
                StringComparer.Ordinal
            ),
            format.ToString(),
            wasInUse
        );
        OwnerOnlyFile.Write(Path.Combine(folder, ManifestName), JsonSerializer.SerializeToUtf8Bytes(manifest, s_json));

        Pack(output, passphrase, keyDerivationCost, createdAt, tar =>
        {
            foreach (var path in paths.Prepend(ManifestName))
            {
                cancellationToken.ThrowIfCancellationRequested();
                tar.WriteEntry(Path.Combine(folder, path), path);
            }
        });
    }

    /// <summary>Copies a backup entry by entry, with a list of erasures. The copy is always encrypted.</summary>
    /// <exception cref="InvalidDataException">The input is not a valid backup, or the passphrase is wrong.</exception>
    public static void CopyWithErasures(
        Stream input,
        string? inputPassphrase,
        byte[] erasures,
        Stream output,
        string outputPassphrase,
        int keyDerivationCost,
        CancellationToken cancellationToken
    ) =>
        Open(input, inputPassphrase, allowUnencrypted: false, (manifest, source) =>
            Pack(output, outputPassphrase, keyDerivationCost, manifest.MadeAt, tar =>
            {
                manifest.Files[ErasureFile.DefaultName] = Convert.ToHexStringLower(SHA256.HashData(erasures));
                using var json = new MemoryStream(JsonSerializer.SerializeToUtf8Bytes(manifest, s_json));
                using var list = new MemoryStream(erasures);
                WriteEntry(tar, ManifestName, json, manifest.MadeAt);
                WriteEntry(tar, ErasureFile.DefaultName, list, manifest.MadeAt);
                while (source.GetNextEntry() is { } entry)
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    if (entry.Name != ErasureFile.DefaultName)
                    {
                        using var data = new KnownLengthStream(entry.DataStream ?? Stream.Null, entry.Length);
                        WriteEntry(tar, entry.Name, data, entry.ModificationTime);
                    }
                }
            })
        );

    /// <summary>Verifies every file of a backup against the manifest, without extracting it.</summary>
    /// <exception cref="InvalidDataException">The input is not a valid backup, or the passphrase is wrong.</exception>
    public static void Verify(Stream input, string? passphrase, CancellationToken cancellationToken) =>
        Open(input, passphrase, allowUnencrypted: false, (manifest, tar) =>
            CheckEntries(manifest, tar, entry => ComputeHash(entry.DataStream ?? Stream.Null), cancellationToken)
        );

    /// <summary>Extracts a backup into an empty folder and verifies every file against the manifest.</summary>
    /// <exception cref="InvalidDataException">The input is not a valid backup, or the passphrase is wrong.</exception>
    public static BackupManifest Read(
        Stream input,
        string? passphrase,
        bool allowUnencrypted,
        string folder,
        CancellationToken cancellationToken
    ) =>
        Open(input, passphrase, allowUnencrypted, (manifest, tar) =>
            CheckEntries(manifest, tar, entry => Extract(entry, folder), cancellationToken)
        );

    /// <inheritdoc cref="BackupPassphrase.IsMissingOrWrong"/>
    public static bool IsPassphraseMissingOrWrong(byte[] head, string? passphrase)
    {
        if (head is [] or [GzipFirstByte, ..])
        {
            return false;
        }

        try
        {
            using var input = new MemoryStream(head);
            var encrypted = ReadEncryptedPacket(input);
            if (passphrase is null)
            {
                return true;
            }

            // The stream is not disposed, because that could read past the head.
            _ = Decrypt(encrypted, passphrase);
            return false;
        }
        catch (PgpDataValidationException)
        {
            return true;
        }
        catch (Exception exception) when (IsFormatError(exception))
        {
            return false;
        }
    }

    private static string ComputeHash(Stream content) => Convert.ToHexStringLower(SHA256.HashData(content));

    private static void Pack(
        Stream output,
        string? passphrase,
        int keyDerivationCost,
        DateTimeOffset createdAt,
        Action<TarWriter> writeEntries
    )
    {
        using var encrypted = passphrase is null ? null : Encrypt(output, passphrase, keyDerivationCost);
        using var literal = encrypted is null
            ? null
            : new PgpLiteralDataGenerator().Open(
                encrypted,
                PgpLiteralData.Binary,
                "actors.tar.gz",
                createdAt.UtcDateTime,
                new byte[BufferBytes]
            );
        using var gzip = new GZipStream(literal ?? output, CompressionLevel.Fastest, leaveOpen: true);
        using var tar = new TarWriter(gzip, leaveOpen: true);
        writeEntries(tar);
    }

    private static void WriteEntry(TarWriter tar, string name, Stream data, DateTimeOffset modifiedAt) =>
        tar.WriteEntry(
            new PaxTarEntry(TarEntryType.RegularFile, name)
            {
                DataStream = data,
                ModificationTime = modifiedAt,
                Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
            }
        );

    /// <summary>Decrypts a backup, reads its manifest, and passes the remaining entries to a callback.</summary>
    private static BackupManifest Open(
        Stream input,
        string? passphrase,
        bool allowUnencrypted,
        Action<BackupManifest, TarReader> readEntries
    )
    {
        const string Damaged = "The file is damaged, incomplete or not an Actors backup. Nothing was restored.";
        using var source = new PushbackStream(new BufferedStream(input, BufferBytes));
        var first = source.ReadByte();
        if (first < 0)
        {
            throw new InvalidDataException(Damaged);
        }

        source.Unread(first);
        if (first == GzipFirstByte && passphrase is not null && !allowUnencrypted)
        {
            // Reject the unencrypted backup, because it could be forged. An attacker can recompute the checksums in the
            // manifest, but cannot encrypt without the passphrase.
            throw new InvalidDataException(
                "Backup:Passphrase is set, but this backup is not encrypted, so it may have been replaced. "
                    + "Nothing was restored. If you trust the file, run restore again with --allow-unencrypted."
            );
        }

        try
        {
            var encrypted = first == GzipFirstByte ? null : ReadEncryptedPacket(source);
            var content = encrypted is null ? source : Decrypt(encrypted, passphrase);
            var manifest = Unpack(content, readEntries);
            content.CopyTo(Stream.Null);
            if (encrypted is not null && !encrypted.Verify())
            {
                throw new InvalidDataException("A checksum does not match.");
            }

            return manifest;
        }
        catch (PgpDataValidationException exception)
        {
            throw new InvalidDataException(
                passphrase is null
                    ? "The backup is encrypted: set Backup:Passphrase."
                    : "Backup:Passphrase does not match the passphrase of this backup.",
                exception
            );
        }
        catch (Exception exception) when (IsFormatError(exception))
        {
            throw new InvalidDataException(Damaged, exception);
        }
    }

    private static bool IsFormatError(Exception exception) =>
        exception
            is InvalidDataException
                or EndOfStreamException
                or PgpException
                or UnsupportedPacketVersionException
                or JsonException
                or FormatException
                or OverflowException
                or NotSupportedException
                or ArgumentException
        || (exception is IOException && exception.Source?.StartsWith("BouncyCastle", StringComparison.Ordinal) is true);

    private static BackupManifest Unpack(Stream content, Action<BackupManifest, TarReader> readEntries)
    {
        using var gzip = new GZipStream(content, CompressionMode.Decompress, leaveOpen: true);
        using var tar = new TarReader(gzip, leaveOpen: true);
        if (tar.GetNextEntry() is not { Name: ManifestName, DataStream: { } json })
        {
            throw new InvalidDataException("The archive has no manifest.");
        }

        var manifest = JsonSerializer.Deserialize<BackupManifest>(json, s_json)
            ?? throw new InvalidDataException("The manifest is empty.");
        readEntries(manifest, tar);
        return manifest;
    }

    /// <param name="read">Consumes an entry, and returns the hash of its contents.</param>
    private static void CheckEntries(
        BackupManifest manifest,
        TarReader tar,
        Func<TarEntry, string> read,
        CancellationToken cancellationToken
    )
    {
        var missing = new HashSet<string>(manifest.Files.Keys, StringComparer.Ordinal)
        {
            SqliteDatabase.TablesFileName,
            SqliteDatabase.StateFileName,
        };
        while (tar.GetNextEntry() is { } entry)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!AllowedPathRegex.IsMatch(entry.Name) || !manifest.Files.TryGetValue(entry.Name, out var hash))
            {
                throw new InvalidDataException("The archive contains an unexpected file.");
            }

            if (read(entry) != hash)
            {
                throw new InvalidDataException("A checksum does not match.");
            }

            missing.Remove(entry.Name);
        }

        if (missing.Count > 0)
        {
            throw new InvalidDataException("The archive lacks a file.");
        }
    }

    /// <returns>The hash of the file as it was written.</returns>
    private static string Extract(TarEntry entry, string folder)
    {
        // Always create a regular file, even if the entry describes a link or a device.
        var path = Path.Combine(folder, entry.Name);
        OwnerOnlyFile.CreateFolder(Path.GetDirectoryName(path)!);
        using (var file = OwnerOnlyFile.Open(path, FileShare.None))
        {
            entry.DataStream?.CopyTo(file);
        }

        // Preserve the timestamp, because uploads are deleted by age.
        File.SetLastWriteTimeUtc(path, entry.ModificationTime.UtcDateTime);
        return ComputeFileHash(path);
    }

    private static Stream Encrypt(Stream output, string passphrase, int keyDerivationCost)
    {
        var generator = new PgpEncryptedDataGenerator(
            SymmetricKeyAlgorithmTag.Aes256,
            withIntegrityPacket: true,
            new SecureRandom()
        );
        generator.AddMethodUtf8(passphrase.ToCharArray(), HashAlgorithmTag.Sha256, keyDerivationCost);
        return generator.Open(output, new byte[BufferBytes]);
    }

    private static PgpPbeEncryptedData ReadEncryptedPacket(Stream source)
    {
        var packet = new PgpObjectFactory(source).NextPgpObject();
        if (
            packet is PgpEncryptedDataList { Count: > 0 } list
            && list[0] is PgpPbeEncryptedData data
            && data.IsIntegrityProtected()
        )
        {
            return data;
        }

        throw new InvalidDataException("The file is neither gzip data nor a passphrase-encrypted OpenPGP message.");
    }

    /// <remarks>
    /// OpenPGP's check of the key has only 16 bits. A wrong passphrase that passes it gives random bytes, which are
    /// then no file.
    /// </remarks>
    /// <exception cref="PgpDataValidationException">The passphrase is wrong.</exception>
    private static Stream Decrypt(PgpPbeEncryptedData data, string? passphrase)
    {
        const string NoFile = "The decrypted message contains no file.";
        var decrypted = data.GetDataStreamUtf8((passphrase ?? "").ToCharArray());
        try
        {
            return new PgpObjectFactory(decrypted).NextPgpObject() is PgpLiteralData literal
                ? literal.GetInputStream()
                : throw new InvalidDataException(NoFile);
        }
        catch (Exception exception) when (IsFormatError(exception))
        {
            throw new PgpDataValidationException(NoFile, exception);
        }
    }
}
