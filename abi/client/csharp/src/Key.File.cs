// SPDX-License-Identifier: Apache-2.0
using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace VTChain.Client;

// Key files, as the manual page vtchain-key(5) describes them.
public sealed partial class Key
{
    private const string Heading =
        "; VTChain key: whoever can open it can spend. Keep a copy elsewhere.";
    private const string Encrypted = "scrypt-aes-256-gcm";
    private const int FileSizeMax = 4096;
    private const int TagSize = 16;
    private const UnixFileMode OthersMayAccess = (UnixFileMode)0b000_111_111;

    private static readonly Dictionary<SignatureScheme, string> SchemeNames = new()
    {
        [SignatureScheme.Schnorr] = "schnorr",
        [SignatureScheme.Ed25519] = "ed25519",
        [SignatureScheme.P256] = "p256",
    };

    /// <summary>
    /// Opens a key file. Like <c>vtchain</c>, it refuses one that others may read, and the key signs for the
    /// account that a file <c>PATH.acts-for</c> records for it.
    /// </summary>
    /// <exception cref="InputException">The file or the password is unusable.</exception>
    public static Key Load(string path, string? password = null)
    {
        Key key;
        try
        {
            using var file = File.OpenRead(path);
            if (!OperatingSystem.IsWindows() &&
                (File.GetUnixFileMode(file.SafeFileHandle) & OthersMayAccess) != 0)
                throw new InputException("other users may read it; run `chmod 600` on it");
            using var reader = new StreamReader(file);
            var text = new char[FileSizeMax];
            key = Parse(new string(text, 0, reader.ReadBlock(text)), password);
        }
        catch (Exception error) when (IsAboutFile(error))
        {
            throw new InputException($"{path}: {error.Message}", error);
        }
        return key.ForAccount(RecordedAccount(path, key.OwnAddress));
    }

    /// <summary>Opens the text of a key file.</summary>
    /// <exception cref="InputException">It is damaged, or the password is wrong.</exception>
    public static Key Parse(string text, string? password = null)
    {
        var lines = text.Replace("\r\n", "\n").Trim() + "\n";
        var match = FileSyntax().Match(lines);
        if (!match.Success)
            throw new InputException(WhyUnusable(lines));
        byte[] Field(string name) => Wire.FromHex(match.Groups[name].Value);
        var secret = Field("secret");
        if (match.Groups["salt"].Success)
        {
            using var cipher = Cipher(Field("salt"),
                password ?? throw new InputException("the key is encrypted; give its password"));
            try
            {
                cipher.Decrypt(Field("nonce"), Field("secret"), Field("tag"), secret,
                    Wire.Utf8(match.Groups["clear"].Value));
            }
            catch (AuthenticationTagMismatchException error)
            {
                throw new InputException("the password is wrong, or the key file is damaged", error);
            }
        }
        var key = new Key(secret, SchemeNames.Single(scheme => scheme.Value == match.Groups["scheme"].Value).Key);
        if (!key.PublicKey.Span.SequenceEqual(Field("public")) ||
            key.Address != match.Groups["address"].Value)
            throw new InputException("the key file is damaged: its secret does not match its address");
        return key;
    }

    /// <summary>Returns the text of a key file, encrypted unless the password is null.</summary>
    public string Export(string? password)
    {
        var text = $"{Heading}\n[key]\nversion = 1\nscheme = {SchemeNames[Scheme]}\n" +
            $"public_key = {Wire.Hex(PublicKey.Span)}\naddress = {OwnAddress}\n";
        if (password is null)
            return $"{text}protection = plain\nsecret = {Wire.Hex(_secret)}\n";
        if (password.Length == 0)
            throw new InputException("give a password, or null for an unencrypted key file");
        var (salt, nonce) = (RandomNumberGenerator.GetBytes(16), RandomNumberGenerator.GetBytes(12));
        text += $"protection = {Encrypted}\nsalt = {Wire.Hex(salt)}\nnonce = {Wire.Hex(nonce)}\n";
        var (secret, tag) = (new byte[SecretSize], new byte[TagSize]);
        using var cipher = Cipher(salt, password);
        cipher.Encrypt(nonce, _secret, secret, tag, Wire.Utf8(text));
        return $"{text}secret = {Wire.Hex(secret)}\ntag = {Wire.Hex(tag)}\n";
    }

    /// <summary>Writes a key file, which on Unix only its owner may read.</summary>
    /// <exception cref="InputException">The file exists, or it cannot be written.</exception>
    public void Save(string path, string? password)
    {
        var text = Wire.Utf8(Export(password));
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        try
        {
            using var file = new FileStream(path, options);
            file.Write(text);
            file.Flush(flushToDisk: true);
        }
        catch (Exception error) when (IsAboutFile(error))
        {
            throw new InputException($"{path}: {error.Message}", error);
        }
    }

    internal static bool IsAboutFile(Exception error) =>
        error is IOException or UnauthorizedAccessException or ArgumentException or InputException;

    /// <summary>Returns the account that the command line has recorded beside a file, or else the own.</summary>
    internal static string RecordedAccount(string path, string own)
    {
        var note = $"{path}.acts-for";
        try
        {
            var text = File.ReadAllText(note);
            string Labelled(string label) => Regex.Match(text, $@"{label} (\S+)") is { Success: true } line
                ? Addresses.Format(Addresses.Parse(line.Groups[1].Value))
                : throw new InputException($"it names no {label}");
            var (key, account) = (Labelled("key"), Labelled("account"));
            // An earlier key of this name may have left the file.
            return key == own ? account : own;
        }
        catch (FileNotFoundException)
        {
            return own;
        }
        catch (Exception error) when (IsAboutFile(error))
        {
            throw new InputException(
                $"{note}: {error.Message}; restore this file, or delete it to sign for the key's own account", error);
        }
    }

    private static string WhyUnusable(string lines)
    {
        var scheme = SchemeLine().Match(lines).Groups[1];
        if (scheme.Success && !SchemeNames.ContainsValue(scheme.Value))
        {
            return $"this SDK lacks the scheme {scheme}; sign with the command line, or give the account a " +
                "schnorr key with `vtchain account rotate`";
        }
        return scheme.Success && lines.Contains("\nprotection = signer", StringComparison.Ordinal)
            ? $"it links to a {scheme} key in an external signer; reach that with an ECDsaSigner or an ISigner of your own"
            : "this is not a key file, or it is damaged";
    }

    [GeneratedRegex(@"(?m)^scheme = (\w{1,32})$")]
    private static partial Regex SchemeLine();

    private static AesGcm Cipher(byte[] salt, string password) =>
        new(Native.Scrypt(Wire.Utf8(password), salt, n: 32768, r: 8, p: 1), TagSize);

    [GeneratedRegex(
        @"\A(?<clear>;.*\n\[key\]\nversion = 1\nscheme = (?<scheme>schnorr|ed25519|p256)\n" +
        @"public_key = (?<public>(?:0[23])?[0-9a-f]{64})\naddress = (?<address>[0-9a-z]+)\n" +
        @"protection = (?:plain\n|" + Encrypted + @"\n" +
        @"salt = (?<salt>[0-9a-f]{32})\nnonce = (?<nonce>[0-9a-f]{24})\n))" +
        @"secret = (?<secret>[0-9a-f]{64})\n(?(salt)tag = (?<tag>[0-9a-f]{32})\n)\z")]
    private static partial Regex FileSyntax();
}
