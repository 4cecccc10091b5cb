-- Exports the users of ASP.NET Core Identity for `usher users import --format csv`:
--   psql --csv -f aspnet.sql shop > users.csv
-- On SQL Server, write SYSDATETIMEOFFSET() for CURRENT_TIMESTAMP. In SQLite before 3.44, write group_concat for
-- string_agg.
--
-- People who are locked out arrive suspended, so let short lockouts end first. If your application encrypts its
-- tokens, decrypt the authenticator keys first.
SELECT u."Id" AS subject, u."Email" AS email, u."EmailConfirmed" AS email_verified,
  u."PasswordHash" AS password_hash, u."TwoFactorEnabled" AS mfa_enabled, t."Value" AS totp_secret,
  CASE WHEN u."LockoutEnd" > CURRENT_TIMESTAMP THEN 1 ELSE 0 END AS suspended,
  (SELECT string_agg(r."Name", ';') FROM "AspNetUserRoles" m
    JOIN "AspNetRoles" r ON r."Id" = m."RoleId" WHERE m."UserId" = u."Id") AS roles
FROM "AspNetUsers" u
LEFT JOIN "AspNetUserTokens" t ON t."UserId" = u."Id"
  AND t."LoginProvider" = '[AspNetUserStore]' AND t."Name" = 'AuthenticatorKey';
